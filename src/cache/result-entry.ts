import { deserialize, serialize } from 'node:v8';
import type { Input, Recorder } from './recorder.ts';

/** A result and what it was computed from. */
export interface Computed {
  /** A digest of the request. Several states of a repository, such as its branches, share one. */
  readonly key: string;
  readonly inputs: readonly Input[];
  /** The sources whose effect on the result its user can check after an edit. */
  readonly scanned?: readonly string[] | undefined;
  readonly value: unknown;
}

/** Its stored form. After an edit a run rejects up to 20 entries, and decodes only their `sources` to do so. */
export interface ResultEntry extends Pick<Computed, 'key' | 'scanned'> {
  /** The inputs that are source texts, as JSON. */
  readonly sources: string;
  /** The other inputs, as JSON. */
  readonly layout: string;
  readonly value: Buffer;
}

export function toEntry({ key, inputs, scanned, value }: Computed): ResultEntry {
  return {
    key,
    scanned,
    sources: JSON.stringify(inputs.filter(([method]) => method === 'readSource')),
    layout: JSON.stringify(inputs.filter(([method]) => method !== 'readSource')),
    value: serialize(value),
  };
}

/** Whether the inputs of the entry are unchanged, apart from the sources in `except`. If so, they become inputs of the recorded computation. */
export function adoptInputs(entry: ResultEntry, recorder: Recorder, except?: ReadonlySet<string>): boolean {
  const sources = (JSON.parse(entry.sources) as readonly Input[]).filter(([, path]) => except?.has(path) !== true);
  return recorder.areCurrent(sources) && recorder.adopt([...sources, ...(JSON.parse(entry.layout) as readonly Input[])]);
}

export function valueOf(entry: ResultEntry): unknown {
  return deserialize(entry.value);
}
