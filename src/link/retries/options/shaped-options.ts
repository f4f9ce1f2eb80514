/** Options that are known by their shape alone, as the way to the library is out of sight: `context.queues[name].add(data, { attempts, backoff })`, `{ host, retryStrategy }`. */
import type { ValueId } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { RetryConstruct } from '../../program-facts.ts';
import { constructsIn } from './typed-options.ts';

interface Shaped {
  readonly has: (unit: FileUnit, id: ValueId) => boolean;
  /** The first of them that the file's package uses is meant. */
  readonly packages: readonly string[];
  /** Where the library is in sight, the place is its call and not the option. */
  readonly atCall?: true;
}

const shapes: readonly Shaped[] = [
  { has: isJobShaped, packages: ['bullmq', 'bull'] },
  { has: (unit, id) => (isWritten(unit, id, 'retryStrategy') && !isOfTransport(unit, id)) || isWritten(unit, id, 'clusterRetryStrategy'), packages: ['ioredis', 'iovalkey'] },
  { has: (unit, id) => isWritten(unit, namesIn(unit, id).get('socket') ?? -1, 'reconnectStrategy'), packages: ['redis'] },
  { has: (unit, id) => namesIn(unit, id).has('retries') && isWritten(unit, id, 'retryDelay'), packages: ['axios-retry'], atCall: true },
];

const telling = new Set(['backoff', 'retryDelay', 'retryStrategy', 'clusterRetryStrategy', 'socket']);

export function shapedOptions(program: Program, unit: FileUnit, known: readonly RetryConstruct[]): readonly RetryConstruct[] {
  const candidates = unit.index.objects.filter(({ members }) => members.some((member) => member.kind === 'property' && telling.has(member.key)));
  return candidates.flatMap(({ id }) => {
    const shape = shapes.find(({ has }) => has(unit, id));
    const library = shape && libraryOf(program, unit, shape.packages);
    // Options that are seen to arrive are judged there.
    const isSeen = shape?.atCall === true && known.some((other) => other.library?.id === library?.id);
    return library === undefined || isSeen ? [] : constructsIn(program, unit, library, program.evaluate({ unit, id }));
  }).filter(({ location }) => !known.some((other) => other.location.start.offset === location.start.offset));
}

function libraryOf(program: Program, unit: FileUnit, packages: readonly string[]): ReturnType<Program['catalog']['library']>[number] | undefined {
  for (const name of packages) {
    const version = program.binder.packageVersion(unit.path, name);
    if (version !== undefined) return program.catalog.library(name, version)[0];
  }
  return undefined;
}

/** A function of the file's own: what is only handed on is judged where it was written. */
function isWritten(unit: FileUnit, id: ValueId, key: string): boolean {
  return unit.facts.values[namesIn(unit, id).get(key) ?? -1]?.kind === 'function';
}

/** `{ transport, options }` is read by a framework, which makes the client: that of Nest puts a strategy of its own in the place of this one. */
function isOfTransport(unit: FileUnit, id: ValueId): boolean {
  return unit.index.objects.some((outer) => namesIn(unit, outer.id).get('options') === id && namesIn(unit, outer.id).has('transport'));
}

function isJobShaped(unit: FileUnit, id: ValueId): boolean {
  const members = namesIn(unit, id);
  const backoff = members.get('backoff');
  if (!members.has('attempts') || backoff === undefined) return false;
  const shape = namesIn(unit, backoff);
  return shape.has('type') && shape.has('delay');
}

function namesIn(unit: FileUnit, id: ValueId): ReadonlyMap<string, ValueId> {
  const value = unit.facts.values[id];
  const members = value?.kind === 'object' ? value.members : [];
  return new Map(members.flatMap((member) => (member.kind === 'property' ? [[member.key, member.value] as const] : [])));
}
