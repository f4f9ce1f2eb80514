import type { Stores } from '../stores.ts';
import type { Provider } from './provider.ts';
import type { Replica } from './replica.ts';

/** What a trial can do. It is not told which variant the two replicas run. */
export interface Context extends Stores {
  readonly a: Replica;
  readonly b: Replica;
  readonly provider: Provider;
  /** Restores the first state of the stores and the provider. */
  readonly reset: () => Promise<void>;
  /** Notes the outcome of one run: the given one, or else the scenario's observed value. */
  readonly record: (outcome?: string) => Promise<void>;
}

/** Injects one kind of fault. */
export interface Trial {
  /** The outcomes that keep the cure's promise. */
  readonly correct: readonly string[];
  readonly run: (context: Context) => Promise<void>;
}

/** A variant is an export of `fixtures/hazards/cures/<id>.ts`, or `<file>#<export>` for another file of fixtures/hazards. */
export interface CureScenario {
  /** The rule that advises the cure. */
  readonly rule: string;
  /** Variants that must fail at least one trial. */
  readonly flawed: readonly string[];
  /** Variants that must pass them all. */
  readonly advised: readonly string[];
  /** The rule's message ids that those variants still get, for another fault than the cured one. */
  readonly remaining?: readonly string[];
  readonly prepare?: (context: Context) => Promise<unknown>;
  readonly observed: { readonly label: string; readonly read: (context: Context) => unknown };
  /** By the fault that they inject. */
  readonly trials: Readonly<Record<string, Trial>>;
}

/** The file of a variant within fixtures/hazards, and the export to call. */
export function locate(id: string, variant: string): { readonly file: string; readonly name: string } {
  const [name = '', file = `cures/${id}.ts`] = variant.split('#').reverse();
  return { file, name };
}
