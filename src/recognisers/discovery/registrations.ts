/** Instances that register themselves, and what removes them after a crash and on SIGTERM. */
import { registries, shutdownHooks, type RegistryFacts } from '../../catalog/index.ts';
import { callersOf, functionOf, importedBy } from '../../link/callgraph/index.ts';
import { usesAt } from '../../link/dataflow/index.ts';
import {
  COORDINATION_KEY,
  INSTANCE_ADDRESS,
  OWN_INSTANCE,
  REGISTERS,
  REGISTRY_KEY,
  SETTINGS_KEY,
  spacedWords,
} from '../../link/heuristics/index.ts';
import {
  callsNamed,
  chainOf,
  dominates,
  functionBody,
  functionName,
  locate,
  nearestFunctionName,
  nodesIn,
  onlyMakesValue,
} from '../../link/ir/index.ts';
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import type { Registration, Related } from '../../link/program-facts.ts';
import {
  absent,
  argument,
  argumentsFrom,
  calleeOf,
  calleeText,
  creationOptions,
  namesInExpression,
  optionAt,
  optionsIncludingUnresolved,
} from '../../link/values/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { isExitCall } from '../../models/calls/index.ts';
import {
  apiCallsIn,
  argumentTerms,
  creationsOf,
  isApiCall,
  packagesOf,
  receiversOf,
  suspected,
  undecided,
  usageAt,
} from '../../models/libraries/index.ts';
import { callFrequency } from '../short-lived/index.ts';
import { handlerReaches } from './handler-reach.ts';
import { processesRunning } from './processes.ts';
import { runsOnlyAtStartup } from './repetition.ts';
import { disabledHooks, signalHandlers } from './signal-handlers.ts';

/** The registrations of a file. */
export function registrationsOf(program: Program, unit: FileUnit): readonly Registration[] {
  return registries.flatMap((facts) =>
    apiCallsIn(program, unit, facts)
      .filter((ref) => registersItself(program, ref, facts))
      .map((ref): Registration => {
        const expires = expiresAfterCrash(program, ref, facts);
        if (expires === false && facts.generalStore && !describesOwnProcess(program, ref))
          return usageAt<never>(ref, undecided('the key may hold durable configuration'));
        if (expires === false) return { ...usageAt(ref, 'noExpiry'), advice: facts.expiry?.advice ?? '' };
        const { state, related } = worstRemovalOf(program, ref, facts);
        if (state === 'removed' && expires === undefined) return usageAt<never>(ref, undecided('its expiry could not be resolved'));
        return { ...usageAt(ref, state), advice: facts.removedBy[0], related };
      }),
  );
}

/** Whether the call registers an instance in a general store, or manages a lease in a file that leases nothing else. */
export function maintainsRegistration(program: Program, ref: CallRef): boolean {
  const wordsAround = (one: CallRef): string =>
    spacedWords(
      [nearestFunctionName(one.unit, one.call.function), calleeText(one.unit, one.call), ...argumentTerms(program, one)].join(' '),
    );
  const facts = registries.find((one) => one.generalStore && packagesOf(program, ref).some((name) => one.packages.includes(name)));
  if (facts === undefined || COORDINATION_KEY.test(wordsAround(ref))) return false;
  const registers = (write: CallRef): boolean =>
    !COORDINATION_KEY.test(wordsAround(write)) && (registersItself(program, write, facts) || REGISTERS.test(wordsAround(write)));
  const writes = isApiCall(program, ref, facts)
    ? [ref]
    : apiCallsIn(program, ref.unit, facts).filter((one) => expiresAfterCrash(program, one, facts) !== false);
  return writes.length > 0 && writes.every(registers);
}

function registersItself(program: Program, ref: CallRef, facts: RegistryFacts): boolean {
  if (facts.receiver !== undefined && receiverName(ref) !== facts.receiver) return false;
  const client = creationsOf(program, ref).at(-1);
  const enabled = client && facts.enabledBy ? optionAt(program, creationOptions(program, client), facts.enabledBy) : absent;
  if (enabled.is === 'constant' && enabled.value === false) return false;
  if (facts.generalStore) {
    const terms = argumentTerms(program, ref);
    const isSetting = terms.some((term) => term.includes('/') && SETTINGS_KEY.test(spacedWords(term)));
    const words = spacedWords(terms.join(' '));
    if (isSetting || !REGISTRY_KEY.test(words) || !INSTANCE_ADDRESS.test(words)) return false;
  }
  // A handler registers other instances, which must outlive this process.
  return callFrequency(program, ref).kind !== 'entry';
}

/** Tells `put('services/' + hostname())` from `saveBackend(host)`, whose record is meant to outlive the process. */
function describesOwnProcess(program: Program, ref: CallRef): boolean {
  const words = spacedWords([nearestFunctionName(ref.unit, ref.call.function), ...argumentTerms(program, ref)].join(' '));
  return REGISTERS.test(words) || OWN_INSTANCE.test(words) || runsOnlyAtStartup(program, ref);
}

function receiverName({ unit, call }: CallRef): string | undefined {
  return unit.identifier(unit.receiverId(call));
}

/** Undefined: unresolved. */
function expiresAfterCrash(program: Program, ref: CallRef, facts: RegistryFacts): boolean | undefined {
  const { unit, call } = ref;
  const { expiry } = facts;
  if (expiry === undefined) return true;
  if ('lease' in expiry) {
    const chain = chainOf(program, unit, call);
    if (receiversOf(program, ref).some((one) => one.is === 'library' && one.kind === expiry.lease)) return true;
    if (chain.some((link) => unit.callName(link) === expiry.lease)) return true;
    return onlyMakesValue(chain.at(-1)) ? undefined : false;
  }
  if ('modes' in expiry) {
    const rest = argumentsFrom(program, ref, 1);
    const given = [...argumentTerms(program, ref), ...rest.flatMap((one) => (one.is === 'constant' ? [one.value] : []))];
    if (expiry.modes.some((mode) => given.includes(mode))) return true;
    const unresolved = call.arguments.filter((_, at) => at > 1 && !['function', 'constant'].includes(rest[at - 1]?.is ?? ''));
    const isPersistent = unresolved.every(({ value }) => namesInExpression(unit, value).some((word) => expiry.persistent.includes(word)));
    return isPersistent ? false : undefined;
  }
  const checks = expiry.options.map((name) => program.property(optionsIncludingUnresolved(program, ref, [0]), name));
  if (checks.some(({ is }) => is === 'object' || is === 'array')) return true;
  const hasSeparateCheck = apiCallsIn(program, unit, facts).some((other) => receiverName(other) !== facts.receiver);
  return hasSeparateCheck || checks.some(({ is }) => is !== 'undefined') ? undefined : false;
}

/** Shared code holds only if every service that runs it removes its instance. */
function worstRemovalOf(
  program: Program,
  ref: CallRef,
  facts: RegistryFacts,
): { state: Registration['state']; related: readonly Related[] } {
  const all = processesRunning(program, ref, facts).map((units) => ({ units, state: removalOf(program, ref, facts, units) }));
  const open = all.filter(({ state }) => state !== 'removed');
  const worst = open.find(({ state }) => typeof state === 'string') ?? open[0];
  if (worst === undefined) return { state: 'removed', related: [] };
  const callers = callersOf(program, functionOf(ref)).filter(({ unit }) => unit !== ref.unit && worst.units.includes(unit));
  return {
    state: worst.state,
    related: callers.map(({ unit, call }) => ({ location: locate(unit, call.span), message: 'this service registers here' })),
  };
}

function removalOf(program: Program, ref: CallRef, facts: RegistryFacts, units: readonly FileUnit[]): Registration['state'] {
  const client = creationsOf(program, ref).at(-1);
  const api = { packages: facts.packages, methods: facts.removedBy };
  const candidates = units
    .flatMap((unit) => callsNamed(unit, facts.removedBy).map((call) => ({ unit, call })))
    .filter((one) => isApiCall(program, one, api) || isUnresolved(program, one))
    .filter((one) => !isOnlyCalledElsewhere(program, one, units))
    .filter((one) => !(isNeverCalled(program, one, units) && runsOnlyAtStartup(program, ref)))
    .filter((one) => facts.receiver === undefined || !isApiCall(program, one, api) || receiverName(one) === facts.receiver);
  const own = candidates.filter(
    (one) =>
      isApiCall(program, one, api) &&
      (one.unit === ref.unit || (client !== undefined && creationsOf(program, one).at(-1)?.call === client.call)),
  );
  const reachedOn = (signal: string, targets: readonly CallRef[]): ReturnType<typeof handlerReaches> =>
    handlerReaches(program, signalHandlers(program, units, signal), ({ call }) => targets.some((one) => one.call === call));

  const onTerminate = reachedOn('SIGTERM', own);
  if (onTerminate === 'yes') {
    const effective = own.filter((removal) => !removesAnotherId(program, ref, removal) && !isCutOffByExit(program, removal));
    return reachedOn('SIGTERM', effective) === 'yes'
      ? 'removed'
      : suspected('the removal names another id, or the process exits before it ends');
  }
  if (
    reachedOn('SIGTERM', candidates) === 'no' &&
    candidates.some((one) => isApiCall(program, one, api) && isInDisabledHook(program, one, units))
  )
    return 'hooksDisabled';
  if (onTerminate === 'unresolved' || candidates.some((one) => !own.includes(one) || reachedOn('SIGINT', [one]) !== 'yes')) {
    return suspected('cannot tell whether the instance is removed on SIGTERM');
  }
  const isShared = ref.unit.facts.exports.length > 0 || client?.unit !== ref.unit;
  if (!program.isSingleFile || !isShared) return 'notRemoved';
  return { ...undecided('another file may remove the instance'), seen: 'only-from-importers' };
}

function isInDisabledHook(program: Program, removal: CallRef, units: readonly FileUnit[]): boolean {
  return handlerReaches(program, disabledHooks(program, units), ({ call }) => call === removal.call) === 'yes';
}

/** An exported `leave()` that the service never mentions. A framework may call the exports of a file that nothing imports. */
function isNeverCalled(program: Program, removal: CallRef, units: readonly FileUnit[]): boolean {
  const { unit, call } = removal;
  if (program.isSingleFile) return false;
  const taker = unit.passedTo(call.function)?.call;
  if (taker !== undefined) return unit.callName(taker) === 'Promise' && isNeverCalled(program, { unit, call: taker }, units);
  const id = unit.facts.values.findIndex((value) => value.kind === 'function' && value.function === call.function);
  const names = unit.facts.exports.flatMap((one) => (one.kind === 'value' && one.value === id ? one.name : []));
  if (names.length === 0 || names.includes('default') || usesAt({ unit, id }).length > 0) return false;
  const others = units.filter((other) => other !== unit);
  const mentionsIt = (other: FileUnit): boolean => other.facts.values.some((_, at) => names.includes(other.identifier(at) ?? ''));
  const isImported = others.some((other) => importedBy(program, other).includes(unit));
  return isImported && !others.some(mentionsIt) && callersOf(program, functionOf(removal)).length === 0;
}

/** A shared `leave()` that other services call, and that this one never mentions. */
function isOnlyCalledElsewhere(program: Program, removal: CallRef, units: readonly FileUnit[]): boolean {
  const callers = callersOf(program, functionOf(removal));
  if (callers.length === 0 || callers.some(({ unit }) => units.includes(unit))) return false;
  const name = functionName(removal.unit, removal.call.function);
  const mentionsIt = (unit: FileUnit): boolean => unit.facts.values.some((_, id) => unit.identifier(id) === name);
  const isListener = removal.unit.index.passedTo.has(removal.call.function) || removal.unit.index.texts.includes('SIGTERM');
  return !isListener && !shutdownHooks.methods.includes(name) && !units.some((unit) => unit !== removal.unit && mentionsIt(unit));
}

/** `register({ name: 'stock', id: 'stock-1' })` is not undone by `deregister('stock')`. */
function removesAnotherId(program: Program, registration: CallRef, removal: CallRef): boolean {
  const [registered, removed] = [registration, removal].map((ref) => {
    const given = argument(program, ref, 0);
    return given?.is === 'object' ? program.property(given, 'id') : given;
  });
  if (removed?.is !== 'constant') return false;
  return registered?.is === 'template' || (registered?.is === 'constant' && registered.value !== removed.value);
}

/** `process.exit()` comes before the removal, or after it with no `await` in between. */
function isCutOffByExit(program: Program, { unit, call }: CallRef): boolean {
  const nodes = nodesIn(functionBody(unit, call.function));
  const waitsBefore = (exit: CallEvent): boolean =>
    nodes.slice(nodes.indexOf(call), nodes.indexOf(exit)).some(({ kind }) => kind === 'await');
  return callsNamed(unit, ['exit'])
    .filter((exit) => isExitCall(program, { unit, call: exit }))
    .some((exit) => dominates(unit, exit, call) || (dominates(unit, call, exit) && !waitsBefore(exit)));
}

function isUnresolved(program: Program, ref: CallRef): boolean {
  return packagesOf(program, ref).length === 0 && calleeOf(program, ref).is !== 'function';
}
