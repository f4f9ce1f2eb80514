/** A case is one piece of code, before and after a cure. */
import type { PackageName } from './packages.ts';

/** Any code that calls the service can meet these. */
export const FAULTS = ['droppedConnection', 'typeError', 'permanentError', 'retryAfter', 'slowCall', 'slowAnswer'] as const;
/** These need code that claims rows. */
export const SPECIFIC_FAULTS = ['severalRows'] as const;
export type Fault = (typeof FAULTS)[number] | (typeof SPECIFIC_FAULTS)[number];

export type Harm =
  | 'process ends'
  | 'call hangs'
  | 'call fails'
  | 'later call fails'
  | 'less work done'
  | 'work repeated'
  | 'more refused requests';
export type Harms = Readonly<Partial<Record<Fault, readonly Harm[]>>>;

export type ServerName = 'postgres' | 'redis' | 'rabbitmq' | 'kafka';
export const FORMS = ['before', 'after', 'control'] as const;
export type FormName = (typeof FORMS)[number];

export interface Setup {
  /** The HTTP service that does the work. */
  readonly url: string;
  /** The case's server, if it has one. */
  readonly port: number;
  /** A name for tables and topics that no other trial uses. */
  readonly name: string;
  /** The ids of the rows that a call must store and work on. */
  readonly rowsOf: (id: string) => readonly string[];
}

/** Has the service do the work with this id, which must be in the URL or the body of the request. */
export type Operation = (id: string) => PromiseLike<unknown>;
export type Form = (setup: Setup) => Operation | Promise<Operation>;

export interface FaultCase {
  /** Keys of `cures` in rules/shared/advice/cures.ts. */
  readonly cures: readonly string[];
  readonly packages: readonly PackageName[];
  /** The versions of Node that its packages need. */
  readonly node?: string;
  readonly server?: ServerName;
  readonly faults: readonly Fault[];
  readonly before: Form;
  readonly after: Form;
  /** What the cure is known to make worse, and why it is still advised. */
  readonly cost?: { readonly harms: Harms; readonly reason: string };
  /** A harmful form of the cure, and the harm that the run must find in it. */
  readonly control?: { readonly form: Form; readonly fault: Fault; readonly harm: Harm };
}

export type Cases = Readonly<Record<string, FaultCase>>;

/** The code of one form of a case, if the case has it. */
export function formOf(subject: FaultCase, name: FormName): Form | undefined {
  return name === 'control' ? subject.control?.form : subject[name];
}
