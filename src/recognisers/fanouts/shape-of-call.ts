/** How a call changes the size of a list, judged by the function names of JavaScript and of common utility libraries. */
import { VALIDATION_METHOD } from '../../link/heuristics/index.ts';
import { argumentIds, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { makesGroups } from './grouped.ts';
import { isChunkName } from './list-names.ts';
import { countsPages, lengthIn } from './pagination.ts';

export type CallShape =
  | { readonly is: 'bounded'; readonly by: string }
  /** `Array(count)`, `Array.from({ length: count })`. */
  | { readonly is: 'counted'; readonly count: ValueId | undefined }
  /** The result is as long as the lists in `of`. */
  | { readonly is: 'same'; readonly of: readonly ValueId[] }
  /** The result is a list of bounded chunks of the lists in `of`. */
  | { readonly is: 'pieces'; readonly of: readonly ValueId[] }
  /** The result has one element per page of a remote result. */
  | { readonly is: 'pages' }
  | { readonly is: 'unknown'; readonly reason: string }
  | { readonly is: 'other' };

const sizeOfReceiverMethods = new Set([
  'map',
  'filter',
  'sort',
  'toSorted',
  'reverse',
  'toReversed',
  'flat',
  'values',
  'keys',
  'entries',
  'toArray',
  'reduce',
  'reduceRight',
  'splice',
  'fill',
  'all',
  'json',
  'then',
  'catch',
  'finally',
]);
const sizeOfArgumentFunctions = new Set([
  'from',
  'keys',
  'values',
  'entries',
  'fromEntries',
  'uniq',
  'uniqBy',
  'uniqWith',
  'unique',
  'compact',
  'map',
  'filter',
  'sortBy',
  'orderBy',
  'flatten',
  'flattenDeep',
  'difference',
  'differenceBy',
  'without',
  'omitBy',
  'groupBy',
  'keyBy',
  'pickBy',
  'mapValues',
  'toArray',
  'castArray',
  'reject',
  'shuffle',
  'freeze',
  'Set',
  'Map',
  'reverse',
  'flatMap',
  'dedupe',
  'ensureArray',
  'all',
  'allSettled',
  'resolve',
  'lastValueFrom',
  'firstValueFrom',
  'parse',
  'json',
]);
const boundingMethods = new Set(['take', 'takeRight', 'takeLast', 'first', 'firstN', 'sampleSize', 'limit', 'top', 'head', 'last']);

const countTakingFunctions = new Set(['Array', 'from', 'times', 'range']);

export function shapeOfCall(unit: FileUnit, call: CallEvent): CallShape {
  const name = unit.identifier(call.callee);
  if (name === undefined) return { is: 'other' };
  const object = unit.receiverId(call);
  const [first] = call.arguments;
  if (name === 'slice' || name === 'splice') return shapeOfSlice(unit, call, object);
  if (boundingMethods.has(name) && call.arguments.length > 0) return { is: 'bounded', by: name };
  if (countTakingFunctions.has(name) && call.arguments.some(({ value }) => countsPages(unit, lengthIn(unit, value) ?? value)))
    return { is: 'pages' };
  if (makesGroups(unit, call, name)) return { is: 'unknown', reason: 'it depends on the number of groups' };
  if (name === 'Array') return { is: 'counted', count: call.arguments.length === 1 ? first?.value : undefined };
  if (isChunkName(name)) return { is: 'pieces', of: first === undefined ? [] : [first.value] };
  return shapeFromOperands(unit, call, name, object);
}

function shapeFromOperands(unit: FileUnit, call: CallEvent, name: string, object: ValueId | undefined): CallShape {
  const given = argumentIds(call);
  const [first] = given;
  if (name === 'concat' && object !== undefined) return { is: 'same', of: [object, ...given] };
  if ((name === 'times' || name === 'range') && first !== undefined)
    return { is: 'unknown', reason: 'the number of repetitions could not be resolved' };
  if (name === 'from' && first !== undefined && unit.value(first)?.kind === 'object') {
    return { is: 'counted', count: lengthIn(unit, first) };
  }
  if (first !== undefined && hasSizeOfFirstArgument(unit, name, object)) return { is: 'same', of: [first] };
  if (name === 'flatMap' && object !== undefined) return { is: 'same', of: [object] };
  return sizeOfReceiverMethods.has(name) && object !== undefined && !isNamespace(unit, object)
    ? { is: 'same', of: [object] }
    : { is: 'other' };
}

function hasSizeOfFirstArgument(unit: FileUnit, name: string, object: ValueId | undefined): boolean {
  return VALIDATION_METHOD.test(name) || (sizeOfArgumentFunctions.has(name) && (object === undefined || isNamespace(unit, object)));
}

/** A slice with an end is bounded. `xs.slice(1)` and `xs.slice(1, xs.length)` count as being as long as `xs`. */
function shapeOfSlice(unit: FileUnit, call: CallEvent, object: ValueId | undefined): CallShape {
  const end = unit.argument(call, 1);
  const reachesEnd = end?.kind === 'member' && end.property === 'length' && end.object === object;
  if (end !== undefined && !reachesEnd) return { is: 'bounded', by: 'a slice' };
  return object === undefined ? { is: 'other' } : { is: 'same', of: [object] };
}

/** Whether the receiver is taken for a namespace of functions, such as `Object`, `_` or `R`, instead of a list. */
function isNamespace(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  return value?.kind === 'global' || value?.kind === 'import' || value?.kind === 'module';
}

/** Maps a path in a call's result to the path in its input. Only `all` and validators keep it; `safeParse` wraps the input in `data`. */
export function pathThrough(unit: FileUnit, call: CallEvent, path: readonly string[]): readonly string[] {
  const name = unit.callName(call);
  return name === 'all' || VALIDATION_METHOD.test(name) ? path.slice(name.startsWith('safe') ? 1 : 0) : [];
}
