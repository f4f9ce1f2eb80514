/** Stored values that are tested and then acted on. */
import type { Location } from './place.ts';
import type { ReadModifyWrite } from './updates.ts';

/** `possible`: a safeguard was found, but not shown to stop a second run. */
export type RaceProtection = 'claim' | 'bound' | 'constraint' | 'exclusion' | 'key' | 'unique' | 'possible' | 'none';

/** `used` is a write method that does not test its filter atomically. `advised` is the method that does. */
export interface MethodChange {
  readonly used: string;
  readonly advised: string;
}

export interface CheckThenAct {
  /** `claim`: the status write is conditional, but the money, balance or stock can move even if the condition fails. */
  readonly kind: 'status' | 'claim' | 'limit';
  /** The call that leads to the write of the tested field. */
  readonly location: Location;
  readonly callee: string;
  readonly field: string;
  readonly store: ReadModifyWrite['store'];
  readonly read: Location;
  readonly test: Location;
  readonly movement: { readonly location: Location; readonly callee: string; readonly value: 'money' | 'balance' | 'stock' };
  readonly protection: RaceProtection;
  readonly methodChange?: MethodChange | undefined;
  /** The filter of the write repeats the check, but may be tested only by a SELECT before it. */
  readonly selectsFirst?: boolean;
  /** The payment sends a record's id in its body, and no other key. */
  readonly sendsOnlyId?: boolean;
}
