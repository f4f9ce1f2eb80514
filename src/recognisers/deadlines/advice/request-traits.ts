/** Collects the evidence from which `long-calls.ts` guesses what a request does: its names, URL, options, body and use of the response. */
import { uploads, urlOptions } from '../../../catalog/index.ts';
import { flowsFrom, forwardSlice, lastAliasOf, type BackwardQuery } from '../../../link/dataflow/index.ts';
import { BINARY_BODY, MAY_STORE_FAILURE, spacedWords, STREAM_READER } from '../../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentId,
  CONTENTS,
  literalMembers,
  nearestFunctionName,
  operands,
  OPERATOR,
  usesOfValue,
} from '../../../link/ir/index.ts';
import type { FileUnit, Use, ValueId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { calleeText, libraryCalleeOf, namesInChain, possibleValuesOf, textOf } from '../../../link/values/index.ts';
import type { CallRef, Program, Ref } from '../../../link/values/index.ts';
import { isLog } from '../../errors/index.ts';
import { constantParts, isFormOfTexts } from './advice.ts';
import { isSentAsDownload } from './sent-downloads.ts';
import { callbackResponses, isStreamed } from './streamed-responses.ts';

/** The evidence about one request. `callee`, `caller` and `urlNames` are formatted by `spacedWords`. */
export interface RequestTraits {
  readonly callee: string;
  /** The name of the enclosing function. */
  readonly caller: string;
  /** The constant parts of the first argument and of URL options. */
  readonly texts: readonly string[];
  readonly urlNames: string;
  /** The URL comes from a parameter or a record, with no constant part. */
  readonly hasDynamicUrl: boolean;
  /** The properties of object arguments, each as `path=value`. The value is empty unless it is a constant. */
  readonly options: readonly string[];
  readonly sendsBinary: boolean;
  /** The body is a `URLSearchParams`, or text that is written in the source. */
  readonly sendsText: boolean;
  /** The members that are read from the response. */
  readonly reads: readonly string[];
  readonly streams: boolean;
  /** The reply is sent on as a download. */
  readonly isSentOn: boolean;
}

interface Option {
  readonly path: string;
  readonly value: Ref;
}

/** The traits of a library call, or of a call of a function that wraps one. */
export function traitsOf(program: Program, ref: CallRef): RequestTraits {
  const { unit, call, frame } = ref;
  const args = call.arguments.map(({ value }): Ref => ({ unit, id: value, frame }));
  const options = args.flatMap((arg) => flattenProperties(program, arg)).filter((option) => !holdsChatCards(option));
  const optionsNamed = (names: readonly string[]): readonly Ref[] =>
    options.filter(({ path }) => names.includes(path)).map(({ value }) => value);
  const urls = [...args.slice(0, 1), ...optionsNamed([...urlOptions, 'path', 'text'])];
  const texts = urls.flatMap((url) => constantParts(program, url)).filter((text) => text !== '');
  const bodies = [...args.slice(1), ...optionsNamed([...uploads.bodyOptions, 'file', 'payload'])];
  return {
    callee: spacedWords(calleeText(unit, call)),
    caller: spacedWords(nearestFunctionName(unit, call.function) ?? ''),
    texts,
    urlNames: spacedWords(urls.flatMap((url) => namesInChain(url.unit, url.id)).join(' ')),
    hasDynamicUrl: texts.length === 0 && urls.some(isRuntimeData),
    options: options.map(({ path, value }) => {
      const evaluated = program.evaluate(value);
      return `${path}=${evaluated.is === 'constant' ? String(evaluated.value) : ''}`;
    }),
    sendsBinary: bodies.some((body) => isBinary(body) && !isText(body) && !isSmallForm(program, ref, body)),
    sendsText: optionsNamed(uploads.bodyOptions).some(isText),
    isSentOn: isSentAsDownload(program, { unit, call }),
    ...responseUse(program, ref),
  };
}

/** What becomes the address among these arguments: each of them, and its URL options. Empty if the address has a constant part. */
export function dynamicAddressIn(program: Program, { unit, call, frame }: CallRef, positions: readonly number[]): readonly Ref[] {
  const args = call.arguments.flatMap(({ value }, index): Ref[] => (positions.includes(index) ? [{ unit, id: value, frame }] : []));
  const options = args.flatMap((arg) => flattenProperties(program, arg)).filter(({ path }) => [...urlOptions, 'path'].includes(path));
  const urls = [...args, ...options.map(({ value }) => value)];
  return urls.some((url) => constantParts(program, url).some((text) => text !== '')) ? [] : urls;
}

/** The properties of an object and of the objects in it, also through `JSON.stringify(…)`. `spreadAt` has the depth of each that is listed. */
function flattenProperties(program: Program, ref: Ref, prefix = '', depth = 0, spreadAt = new Map<Ref, number>()): readonly Option[] {
  if (depth >= limits.deadlines.spreadDepth) return [];
  const call = ref.unit.callOf(ref.id);
  const serialised = ref.unit.callName(call) === 'stringify' ? argumentId(call, 0) : undefined;
  return possibleValuesOf(program.evaluate({ ...ref, id: serialised ?? ref.id })).flatMap((object) => {
    if (object.is !== 'object' || (spreadAt.get(object.ref) ?? Infinity) <= depth) return [];
    spreadAt.set(object.ref, depth);
    return literalMembers(object.ref.unit, object.ref.id).flatMap((member): readonly Option[] => {
      if (member.kind !== 'property' && member.kind !== 'spread') return [];
      const value = { ...object.ref, id: member.value };
      if (member.kind === 'spread') return flattenProperties(program, value, prefix, depth + 1, spreadAt);
      const path = prefix + member.key;
      return [{ path, value }, ...(prefix === '' ? flattenProperties(program, value, `${path}.`, depth + 1) : [])];
    });
  });
}

/** `job.endpoint`, `(await load(id)).url`; not `config.url`. */
export function isRuntimeData({ unit, id }: Ref): boolean {
  return flowsFrom(unit, id, {
    edges: [...ALIAS, ...OPERATOR, 'member', 'argument', 'receiver'],
    matches: ({ kind }) => kind === 'parameter' || kind === 'element' || kind === 'awaited',
  }).found;
}

/** `chunk`, `await readFile(path)`, `buffer.slice(a, b)`, or a parameter of type `Buffer`. */
function isBinary({ unit, id }: Ref, through: BackwardQuery['edges'] = []): boolean {
  const namesOf = (one: ValueId): string[] => [...namesInChain(unit, one).slice(-1), ...(typeOrMakerOf(unit, one)?.split('|') ?? [])];
  return flowsFrom(unit, id, {
    edges: [...ALIAS, 'receiver', ...through],
    matches: (_, source) => namesOf(source).some((name) => BINARY_BODY.test(spacedWords(name))),
  }).found;
}

function isText({ unit, id }: Ref): boolean {
  return textOf(unit.value(id)) !== undefined || unit.callName(unit.callOf(id)) === 'URLSearchParams';
}

/** A form that is made empty, filled with what is known to be text, and given to nothing but this request. */
function isSmallForm(program: Program, request: CallRef, { unit, id }: Ref): boolean {
  const creation = unit === request.unit ? unit.callOf(id) : undefined;
  if (creation?.construct !== true || creation.arguments.length > 0 || creation.function !== request.call.function) return false;
  const isSentOnly = usesOfValue(unit, id).filter(({ as }) => as !== 'object').length === 1 && !!libraryCalleeOf(program, request);
  const isString = (field: Ref): boolean => isText(field) || uploads.texts.has(typeOrMakerOf(unit, field.id) ?? '');
  const mayBeFile = (field: Ref): boolean => !isString(field) || isBinary(field, [...CONTENTS, ...OPERATOR, 'argument']);
  return isSentOnly && isFormOfTexts(unit, id, (field) => mayBeFile({ unit, id: field }));
}

/** `attachments: [{ color: 'red', text }]` */
function holdsChatCards({ path, value: { unit, id } }: Option): boolean {
  const list = unit.value(id);
  const items = path === 'attachments' && list?.kind === 'array' ? operands(unit.facts, list, CONTENTS) : [];
  const isCard = (item: ValueId): boolean =>
    literalMembers(unit, item).some((one) => one.kind === 'property' && uploads.cardFields.has(one.key));
  return items.length > 0 && items.every(isCard) && usesOfValue(unit, id).length === 1;
}

/** The declared type of a parameter, or the callee of a call. */
function typeOrMakerOf(unit: FileUnit, id: ValueId): string | undefined {
  const value = unit.value(id);
  if (value?.kind === 'parameter') return unit.function(value.function)?.parameters[value.index]?.type?.text;
  const creation = unit.callOf(id);
  return creation && calleeText(unit, creation);
}

/** `response.arrayBuffer()`, `file.pipe(request)`, `return response.body`. */
function responseUse(program: Program, ref: CallRef): Pick<RequestTraits, 'reads' | 'streams'> {
  const { unit, call } = ref;
  const { uses } = forwardSlice(program, unit, [call.result, ...callbackResponses(unit, call)], {
    edges: [],
    follow: (use) => {
      if (use.as === 'same') return [lastAliasOf(program, unit, use.by)];
      if (use.as === 'object') return ['body', 'data', 'then', 'on'].includes(String(use.property)) ? [use.by] : [];
      return use.as === 'callee' ? [use.call.result, ...callbackResponses(unit, use.call)] : undefined;
    },
  });
  const reads = uses.flatMap((use) => (use.as === 'object' ? [String(use.property)] : []));
  const passedTo = uses.flatMap((use) => (use.as === 'argument' ? (unit.identifier(use.call.callee) ?? []) : []));
  const operation = libraryCalleeOf(program, ref)?.operation;
  const request = operation?.is === 'remote-call' ? operation : undefined;
  // The body of a fetch response is a stream; other clients have already parsed theirs.
  const bodies =
    request?.failureIn?.includes('ok') === true
      ? uses.flatMap((use) => (use.as === 'object' && use.property === 'body' ? [use.by] : []))
      : [];
  const isLogged = (use: Use): boolean =>
    use.as === 'argument' && isLog(program, unit, use.call) && !MAY_STORE_FAILURE.test(unit.callName(use.call));
  const isOnlyLogged = (all: readonly Use[]): boolean => all.length > 0 && all.every(isLogged);
  const passesBodyOn = forwardSlice(program, unit, bodies, { edges: ['same'] }).ends.some((use) =>
    use.as === 'property' ? !isOnlyLogged(usesOfValue(unit, use.by)) : ['argument', 'return'].includes(use.as) && !isLogged(use),
  );
  // On an observable, `pipe` applies operators.
  const isObservable = unit.facts.imports.some(({ specifier }) => specifier.startsWith('rxjs'));
  const isPiped = [...(isObservable ? [] : reads), ...passedTo].some((name) => STREAM_READER.test(name));
  return { reads, streams: request?.stream === true || passesBodyOn || isPiped || isStreamed(unit, call) };
}
