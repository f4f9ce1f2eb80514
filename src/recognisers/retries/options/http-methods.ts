/** Which HTTP methods does a library retry? Many clients send a POST or PATCH only once, unless the options list that method. */
import type { RetryFacts } from '../../../catalog/schema.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import { callees, creationOptions, effectOf, isPatch } from '../../../link/values/index.ts';
import type { Abstract, CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { usesOfClient } from '../../deadlines/index.ts';
import { possibleArguments } from '../effects/call-inputs.ts';
import type { Effects } from '../effects/effects.ts';
import { unsplitOptionValues } from './config.ts';
import { bypassesMethodRules } from './library-rules.ts';
import type { OptionSite } from './site.ts';

const UNRESOLVED_METHOD = '';

const isWriteMethod = (method: string): boolean => method === 'POST' || method === 'PATCH';

/** The methods in `retry: { methods: ['get', 'post'] }`, or the library's default list. Undefined if it retries every method. */
export function retriedMethods(program: Program, { methods }: RetryFacts, options: Abstract): readonly string[] | undefined {
  return methodsInArray(program, unsplitOptionValues(program, options, methods?.path)) ?? methods?.byDefault;
}

/** The methods that these options list. 'unresolved' if they may list others. */
export function listedMethods(program: Program, { methods }: RetryFacts, options: Abstract): readonly string[] | 'unresolved' | undefined {
  if (methods?.path === undefined) return undefined;
  const { open, written } = lookUpOption(program, options, methods.path);
  if (written.length === 0) return open ? 'unresolved' : undefined;
  const listed = written.flatMap(({ value }) => methodsInArray(program, [value]) ?? UNRESOLVED_METHOD);
  return listed.includes(UNRESOLVED_METHOD) ? 'unresolved' : listed;
}

/** The method of a request, if it turns out to be a write. */
export function writeMethodOf(program: Program, ref: CallRef, callee: OperationCallee): 'PATCH' | 'POST' {
  return isPatch(program, ref, callee) ? 'PATCH' : 'POST';
}

/** Removes the writes if the library cannot duplicate them. */
export function withoutUnretriedWrites(program: Program, site: OptionSite, effects: Effects): Effects {
  if (bypassesMethodRules(program, site) || duplicatesWrites(program, site)) return effects;
  return { ...effects, runs: effects.runs.filter(({ effect }) => effect !== 'write') };
}

function duplicatesWrites(program: Program, { facts, options, ref: { unit } }: OptionSite): boolean {
  // The catalog sets `writes` if the library never resends a write, or if the server deduplicates it.
  if (facts.writes !== undefined) return false;
  // retry-axios reads `httpMethodsToRetry` from a separate object, so the whole file is searched for that key.
  const separateLists = valuesOfKey(unit, facts.methods?.apart).map((id) => program.evaluate({ unit, id }));
  const methods = methodsInArray(program, separateLists) ?? retriedMethods(program, facts, options);
  return methods === undefined || methods.some(isWriteMethod);
}

/** `ky.post(url, { retry: 3 })` makes one attempt if neither the call nor its client can have listed the method. */
export function isWriteSentOnce(program: Program, site: OptionSite): boolean {
  const { ref, callee, facts } = site;
  const path = facts.methods?.path;
  const isRequest = callee.operation.is === 'remote-call' && callee.library.category === 'http';
  if (path === undefined || !isRequest || effectOf(program, ref, callee) !== 'write') return false;
  const clientOptions = callee.on?.creation === undefined ? [] : [creationOptions(program, callee.on.creation)];
  return [site.options, ...clientOptions].every((options) => {
    const methods = retriedMethods(program, facts, options) ?? [];
    const { open, written } = lookUpOption(program, options, path);
    const isResolved = !open && written.every(({ value }) => value.is === 'array') && !methods.includes(UNRESOLVED_METHOD);
    return isResolved && !methods.some(isWriteMethod) && !bypassesMethodRules(program, { ...site, options });
  });
}

/** Without a count in its options, ofetch sends a POST, PUT, PATCH or DELETE once. */
export function defaultSkipsRequest(program: Program, { ref, callee, facts }: Pick<OptionSite, 'ref' | 'callee' | 'facts'>): boolean {
  return facts.attempts.defaultOnlyForReads === true && ['write', 'idempotent'].includes(effectOf(program, ref, callee));
}

/** Matches retry-axios's `attach(client)` if the client sends only writes, and the plugin retries none of them. */
export function pluginSkipsAllRequests(program: Program, plugin: OptionSite): boolean {
  const {
    callee: { operation },
    ref,
    facts,
  } = plugin;
  const hasSeparateMethodList = facts.methods?.apart !== undefined;
  // `configures` is the position of the client argument.
  if (operation.is !== 'retry' || operation.configures === undefined || !hasSeparateMethodList) return false;
  const clients = possibleArguments(program, ref, operation.configures).filter((value) => value.is === 'library');
  const creations = clients.flatMap(({ creation }) => creation ?? []);
  const requests = creations.flatMap(({ unit, call }) => usesOfClient(program, unit, call)).filter((use) => !use.local);
  return requests.length > 0 && requests.every((request) => pluginSkipsRequest(program, plugin, request.ref));
}

/** Whether the request is a write that the plugin's method list leaves out. A `shouldRetry` function overrides the list. */
export function pluginSkipsRequest(program: Program, plugin: OptionSite, request: CallRef): boolean {
  const { methods, predicate } = plugin.facts;
  const hasSeparateMethodList = methods?.apart !== undefined;
  if (!hasSeparateMethodList || valuesOfKey(plugin.ref.unit, predicate).length > 0 || duplicatesWrites(program, plugin)) return false;
  return callees(program, request).every(
    (callee) => callee.is === 'operation' && callee.operation.is === 'remote-call' && callee.operation.effect === 'write',
  );
}

/** The values of this key in all object literals of the file. */
export function valuesOfKey(unit: FileUnit, key: string | undefined): readonly ValueId[] {
  if (key === undefined) return [];
  const members = unit.facts.values.flatMap((value) => (value.kind === 'object' ? value.members : []));
  return members.flatMap((member) => (member.kind === 'property' && member.key === key ? [member.value] : []));
}

/** The elements of the first array literal among the values, in upper case. */
function methodsInArray(program: Program, values: readonly Abstract[]): readonly string[] | undefined {
  const [ref] = values.flatMap((value) => (value.is === 'array' ? [value.ref] : []));
  const literal = ref?.unit.value(ref.id);
  if (ref === undefined || literal?.kind !== 'array') return undefined;
  return literal.elements
    .map((element) => program.evaluate({ ...ref, id: element.value }))
    .map((method) => (method.is === 'constant' ? String(method.value).toUpperCase() : UNRESOLVED_METHOD));
}
