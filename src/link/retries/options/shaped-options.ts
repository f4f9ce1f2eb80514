/** Options of jobs that are known by their shape alone, as the way to the queue is out of sight: `context.queues[name].add(data, { attempts, backoff })`. */
import type { ValueId } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { RetryConstruct } from '../../program-facts.ts';
import { constructsIn } from './typed-options.ts';

/** Libraries whose jobs take `attempts` beside a `backoff` with a type and a delay, or a number. */
const queues = ['bullmq', 'bull'];

export function shapedOptions(program: Program, unit: FileUnit, known: readonly RetryConstruct[]): readonly RetryConstruct[] {
  const found = unit.index.objects.map(({ id }) => id).filter((id) => isJobShaped(unit, id));
  const library = found.length === 0 ? undefined : queueOf(program, unit);
  if (library === undefined) return [];
  const places = new Set(known.map(({ location }) => location.start.offset));
  return found.flatMap((id) => constructsIn(program, unit, library, program.evaluate({ unit, id }))).filter(({ location }) => !places.has(location.start.offset));
}

/** The first of them that the file's package uses. */
function queueOf(program: Program, unit: FileUnit): ReturnType<Program['catalog']['library']>[number] | undefined {
  for (const name of queues) {
    const version = program.binder.packageVersion(unit.path, name);
    if (version !== undefined) return program.catalog.library(name, version)[0];
  }
  return undefined;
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
