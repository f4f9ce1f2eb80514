/** How a file uses packages that the catalog does not describe. */
import { isBuiltin } from 'node:module';
import { localPackages, memoryPackages, processPackages, promptPackages } from '../../catalog/index.ts';
import {
  AUXILIARY_PACKAGE,
  CONNECTION_SETTING,
  FACTORY_VERB,
  IN_PROCESS_PACKAGE,
  kindsOfUse,
  MESSAGING_NOUN,
  spacedWords,
  type UseWords,
} from '../../link/heuristics/index.ts';
import { callsOnReceiver, isAwaitedOrReturned, isReturned, locate, nearestFunctionName } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, Span, ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { isSqlStatement } from '../../link/sql/index.ts';
import { calleeOf, effectOf, textOf, valueName, type Abstract, type CallRef, type Program } from '../../link/values/index.ts';
import { isAwaitedLater } from '../../models/calls/index.ts';
import { isNonIdempotent } from '../../models/side-effects/index.ts';
import { presumedRemote, presumeRemoteWrite, remoteByName } from '../../models/summaries/index.ts';
import type { PackageUse } from './facts.ts';
import { packageOriginsOf, RESULT, type PackageOrigin } from './package-origin.ts';

const PROMISE_METHOD = /^(?:then|catch|finally)$/;
/** Methods of arrays, strings and responses, which read what a package returned. */
const DATA_METHOD = /^(?:map|flatMap|filter|forEach|reduce|some|every|includes|slice|sort|concat|join|split|trim|startsWith|json|text)$/;

/** Whether the package is neither catalogued nor known to work within one machine. */
export function isUnknownPackage(program: Program, name: string): boolean {
  if (program.catalog.knowsPackage(name) || isBuiltin(name)) return false;
  if ([localPackages, memoryPackages, processPackages, promptPackages].some((names) => names.has(name))) return false;
  return !IN_PROCESS_PACKAGE.test(name) && !AUXILIARY_PACKAGE.test(name);
}

/** Code that uses the value `id`. */
interface Candidate {
  readonly id: ValueId;
  readonly span: Span;
  readonly call?: CallEvent;
  readonly form?: UseWords['form'];
  readonly members?: readonly string[];
}

/** The calls, decorators and base classes that come from unknown packages, also through other files. */
export const packageUsesIn = defineQuery((program: Program, unit: FileUnit): readonly PackageUse[] =>
  candidatesIn(unit).flatMap((candidate) =>
    packageOriginsOf(program, unit, candidate.id)
      .filter((origin) => isUnknownPackage(program, origin.package))
      .map((origin) => useOf(program, unit, candidate, origin)),
  ),
);

function candidatesIn(unit: FileUnit): readonly Candidate[] {
  const { calls, classes, functions } = unit.facts;
  const decorators = new Set([...classes, ...functions].flatMap((one) => one.decorators));
  return [
    ...calls
      .filter((call) => !isStandardMethod(unit.callName(call)))
      .map((call): Candidate => ({
        id: call.callee,
        span: call.span,
        call,
        ...(decorators.has(call.result) && { form: 'decorator' }),
      })),
    ...[...decorators]
      .filter((id) => unit.callOf(id) === undefined)
      .map((id): Candidate => ({ id, span: unit.value(id)?.span ?? [0, 0], form: 'decorator' })),
    ...classes.flatMap(({ extends: id, nameSpan, fields, methods }): Candidate[] =>
      id === undefined ? [] : [{ id, span: nameSpan, form: 'base', members: [...fields, ...methods].map(({ name }) => name) }],
    ),
  ];
}

export function isStandardMethod(name: string): boolean {
  return PROMISE_METHOD.test(name) || DATA_METHOD.test(name);
}

function useOf(program: Program, unit: FileUnit, candidate: Candidate, origin: PackageOrigin): PackageUse {
  const { call, span, members = [] } = candidate;
  const names = [origin.module, ...origin.path.filter((step) => step !== RESULT && step !== 'default')];
  const name = names.at(-1) ?? '';
  const given = call?.arguments.map(({ value: id }) => program.evaluate({ unit, id })) ?? [];
  const options = given.flatMap((value, argument) => keysOf(value).map((option) => ({ argument, option })));
  const callback = given.find((value) => value.is === 'function');
  const isWaited = call !== undefined && mayGivePromise(unit, call);
  const isFactory = !isWaited && !origin.path.includes(RESULT) && FACTORY_VERB.test(spacedWords(name));
  const form = candidate.form ?? (call?.construct === true || isFactory ? 'creation' : 'call');
  const words: UseWords = {
    name,
    owners: names.length === 1 ? names : names.slice(0, -1),
    form,
    isWaited,
    mayBeSync: call !== undefined && isReturned(call) && unit.function(call.function)?.async !== true,
    argumentCount: given.length,
    callback: callback?.unit.function(callback.function)?.parameters.map((one) => one.name ?? ''),
    keys: [...members, ...options.map(({ option }) => option)],
    text: kindOfText(given[0]),
  };
  const callee = call && calleeOf(program, { unit, call });
  const numberAt = given.findIndex((value) => value.is === 'constant' && typeof value.value === 'number');
  return {
    ...origin,
    form,
    isWaited,
    options,
    kinds: kindsOfUse(words),
    namesMessaging: MESSAGING_NOUN.test(spacedWords(`${origin.module} ${valueName(unit, candidate.id)}`)),
    connects: call !== undefined && isGivenConnection(program, unit, call, !origin.path.includes(RESULT)),
    callbackAt: callback && given.indexOf(callback),
    numberAt: numberAt === -1 ? undefined : numberAt,
    get effect(): PackageUse['effect'] {
      return call && presumedEffect(program, { unit, call });
    },
    declaredAs: callee?.is === 'operation' ? callee.operation.is : undefined,
    location: locate(unit, span),
  };
}

function presumedEffect(program: Program, ref: CallRef): PackageUse['effect'] {
  const callee = calleeOf(program, ref);
  const presumed = [presumedRemote(program, ref, callee), remoteByName(ref, callee), presumeRemoteWrite(ref, callee)].filter(
    (one) => one?.is === 'operation',
  );
  if (presumed.length === 0) return undefined;
  const names = [nearestFunctionName(ref.unit, ref.call.function)];
  if (presumed.some((one) => effectOf(program, ref, one) === 'write' && isNonIdempotent(program, ref, one, names))) return 'write';
  return presumed.some((one) => effectOf(program, ref, one) === 'read') ? 'read' : 'unknown';
}

/** Options and names count only for an export of the package: a method of an instance takes data, such as `{ url }` in a message. */
function isGivenConnection(program: Program, unit: FileUnit, call: CallEvent, isExport: boolean): boolean {
  const isSetting = (name: string): boolean => CONNECTION_SETTING.test(spacedWords(name));
  const setsUp = isExport || unit.callName(call).startsWith('connect');
  return call.arguments.some(({ value: id }) => {
    const given = program.evaluate({ unit, id });
    if (kindOfText(given) === 'url') return true;
    if (!setsUp) return false;
    const keys = keysOf(given);
    return (
      [valueName(unit, id), ...keys].some(isSetting) ||
      [given, ...keys.map((key) => program.property(given, key))].some((value) =>
        value.is === 'environment'
          ? isSetting(value.name) || value.name.endsWith('KEY')
          : value.is === 'constant' && /^\w+:\/\//.test(String(value.value)),
      )
    );
  });
}

/** Whether the result is returned or awaited, also through a variable, `then` or `Promise.all`. */
export function mayGivePromise(unit: FileUnit, call: CallEvent): boolean {
  const isContinued = callsOnReceiver(unit, call.result).some((next) => PROMISE_METHOD.test(unit.callName(next)));
  return !call.construct && (isAwaitedOrReturned(call) || isAwaitedLater(unit, call) || isContinued);
}

function keysOf(value: Abstract): readonly string[] {
  const literal = value.is === 'object' ? value.ref.unit.value(value.ref.id) : undefined;
  return literal?.kind === 'object' ? literal.members.flatMap((member) => (member.kind === 'property' ? member.key : [])) : [];
}

function kindOfText(value: Abstract | undefined): UseWords['text'] {
  const text = value?.is === 'template' ? textOf(value.ref.unit.value(value.ref.id)) : value?.is === 'constant' && value.value;
  if (typeof text !== 'string') return value?.is === 'environment' ? 'other' : undefined;
  if (isSqlStatement(text)) return 'sql';
  return /^https?:\/\//.test(text) ? 'url' : /^\??\//.test(text) ? 'path' : 'other';
}
