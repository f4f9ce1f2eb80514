/** Signal handlers that libraries install. */
import { signalHandlers, type SignalHandlerFacts } from '../../catalog/index.ts';
import { versionSatisfies } from '../../link/bind/index.ts';
import { callsNamed, locate, type FileUnit } from '../../link/ir/index.ts';
import { absent, argument, asNumber, callees, type Abstract, type CallRef, type Program } from '../../link/values/index.ts';
import type { Shutdown } from './facts.ts';
import { functionsAmong, isTimer, OPAQUE, stepsOf, timerMs } from './shutdown-steps.ts';

/** `app.enableShutdownHooks()`, `createTerminus(server, { timeout })`. */
export function libraryShutdowns(program: Program, unit: FileUnit): readonly Shutdown[] {
  return signalHandlers.flatMap((facts) =>
    callsNamed(unit, [facts.name])
      .filter((call) => isOfPackage(program, { unit, call }, facts))
      .flatMap((call) => installed(program, { unit, call }, facts) ?? []),
  );
}

function isOfPackage(program: Program, ref: CallRef, { from }: SignalHandlerFacts): boolean {
  return (
    from === undefined ||
    (ref.unit.facts.imports.some(({ specifier }) => specifier === from.package) &&
      callees(program, ref).some((one) => one.is === 'operation' && one.library.packages.includes(from.package)))
  );
}

function installed(program: Program, ref: CallRef, facts: SignalHandlerFacts): Shutdown | undefined {
  const location = locate(ref.unit, ref.call.span);
  const enabled = isEnabled(program, ref, facts);
  if (enabled === false) return undefined;
  const options = argument(program, ref, facts.options) ?? absent;
  const option = (name: string | undefined): Abstract => optionOf(program, options, name);
  const [chosen, added] = [facts.replacesSignals, facts.addsSignals].map((name) => signalsIn(program, option(name)));
  if (enabled === undefined || chosen === undefined || added === undefined || isOtherVersion(program, ref.unit, facts)) {
    return { ...OPAQUE, location };
  }
  const limit = option(facts.timeout?.option);
  const drainMs = limit.is === 'undefined' ? facts.timeout?.defaultMs : asNumber(limit);
  const delayMs = delayOf(program, option(facts.before));
  return {
    ...OPAQUE,
    location,
    signals: [...(chosen.length > 0 ? chosen : facts.signals), ...added],
    closesServer: facts.closes === 'server',
    closesConsumer: facts.closes === 'consumer',
    // A job runner stops only its own jobs, while a server framework also runs the project's hooks.
    complete: facts.closes === 'consumer',
    delayMs,
    timeoutMs: drainMs === undefined ? undefined : (delayMs ?? 0) + drainMs,
    drainMs,
    hasUnresolvedTime: delayMs === undefined || (facts.timeout !== undefined && drainMs === undefined),
  };
}

function optionOf(program: Program, options: Abstract, name: string | undefined): Abstract {
  if (name === undefined || options.is === 'undefined') return absent;
  return name === '' ? options : program.property(options, name);
}

/** Undefined when the option is unresolved. */
function isEnabled(program: Program, { unit, call }: CallRef, { disabledBy }: SignalHandlerFacts): boolean | undefined {
  if (disabledBy === undefined) return true;
  const value = (disabledBy.of === undefined ? [call] : callsNamed(unit, [disabledBy.of]))
    .map((one) => optionOf(program, argument(program, { unit, call: one }, 0) ?? absent, disabledBy.option))
    .find(({ is }) => is !== 'undefined');
  if (value === undefined) return true;
  return value.is === 'constant' ? value.value !== disabledBy.value : undefined;
}

function isOtherVersion(program: Program, { path }: FileUnit, { from }: SignalHandlerFacts): boolean {
  if (from?.versions === undefined) return false;
  const version = program.binder.packageVersion(path, from.package);
  return version !== undefined && versionSatisfies(version, from.versions) === 'no';
}

/** `'SIGINT'`, `['SIGINT', ShutdownSignal.SIGTERM]`. Undefined when one is unresolved. */
function signalsIn(program: Program, value: Abstract): readonly string[] | undefined {
  if (value.is === 'undefined') return [];
  if (value.is === 'constant') return [String(value.value).toUpperCase()];
  const array = value.is === 'array' ? value.ref.unit.value(value.ref.id) : undefined;
  if (value.is !== 'array' || array?.kind !== 'array') return undefined;
  const names = array.elements.map(({ value: id, spread }) => {
    const element = program.evaluate({ ...value.ref, id });
    if (element.is === 'constant') return String(element.value).toUpperCase();
    return spread || element.is === 'environment' ? '' : (value.ref.unit.identifier(id) ?? '');
  });
  return names.every((name) => name.startsWith('SIG') && !name.startsWith('SIGNAL')) ? names : undefined;
}

/** How long a hook sleeps; undefined when that is unresolved. */
function delayOf(program: Program, hook: Abstract): number | undefined {
  const functions = functionsAmong([hook]);
  if (hook.is !== 'undefined' && functions.length === 0) return undefined;
  const times = stepsOf(program, functions)
    .filter((step) => isTimer(program, step))
    .map((step) => timerMs(program, step));
  return times.includes(undefined) ? undefined : times.reduce<number>((sum, ms) => sum + (ms ?? 0), 0);
}
