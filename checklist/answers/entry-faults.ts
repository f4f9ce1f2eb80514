import { InputError } from '../../src/base/input-error.ts';
import type { EntryEdit } from './entry-edit.ts';

export interface EntryFault {
  /** Undefined unless the entry comes from a saved page. */
  readonly origin: EntryEdit['origin'];
  readonly reason: string;
}

/** Some entries of a batch were refused. The others could be recorded without them. */
export class EntryFaults extends InputError {
  readonly faults: readonly EntryFault[];

  constructor(message: string, faults: readonly EntryFault[]) {
    super(message);
    this.faults = faults;
  }
}
