/** Where the rejection of a function goes: to its callers, to the calls that receive it, and to the framework that runs it. */
import { rejectionCatchers } from '../../../catalog/index.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import { factsOf } from '../../../link/callgraph/index.ts';
import { contains, functionLiteral, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { installedName, libraryCalleeOf, projectCallees, type CallRef, type Frame, type Program } from '../../../link/values/index.ts';
import { isStartUpRoot } from '../../../models/start-up/index.ts';
import { hazardAt } from '../model/hazard.ts';
import { exportNames, usesOfFunction, type Host, type Registration } from './function-uses.ts';
import { mayReturnWrapper, memoises, parametersAt, timingAt } from './hosts.ts';
import type { ErrorCarrier, Step } from './model.ts';

export function stepsOfFunction(program: Program, carrier: ErrorCarrier): readonly Step[] {
  const { unit, id } = carrier;
  const fn = functionLiteral(unit, id);
  if (fn !== undefined && isStartUpRoot({ unit, function: fn.id })) return ['handled-error'];
  const { calls, hosts, registrations } = usesOfFunction(program, unit, id);
  return [
    ...calls.flatMap((ref) => stepsOfCaller(program, carrier, ref)),
    ...hosts.filter((host) => !registers(host, registrations)).flatMap((host) => stepsOfHost(program, carrier, host)),
    ...stepsOfFrameworks(program, unit, id),
  ];
}

/** After `const news = counted(load)`, the error of `load` reaches the calls of `news`, and not those of `counted(other)`. */
function stepsOfCaller(program: Program, carrier: ErrorCarrier, ref: CallRef): readonly Step[] {
  const step: ErrorCarrier = { ...carrier, unit: ref.unit, kind: 'promise', id: ref.call.result };
  const [entry, ...outer] = carrier.entries ?? [];
  if (entry === undefined) return [step];
  const span = factsOf(entry.helper)?.span;
  if (ref.unit === entry.helper.unit && span !== undefined && contains(span, ref.call.span)) return [step];
  const isMadeThere = (frame: Frame | undefined): boolean =>
    frame !== undefined && (frame.call === entry.call || isMadeThere(frame.parent));
  const leadsBack = ref.call === entry.call || projectCallees(program, ref).some(({ frame }) => isMadeThere(frame));
  return leadsBack ? [{ ...step, entries: outer }] : [];
}

/** The hazards of a handler that rejects, for each framework that runs it with no wrapper between. */
function stepsOfFrameworks(program: Program, unit: FileUnit, id: ValueId): readonly Step[] {
  const { hosts, registrations } = usesOfFunction(program, unit, id);
  const isWrapped = hosts.some((host) => !registers(host, registrations));
  // A handler that is only exported, as a file route is, counts as an export that nothing calls.
  return registrations
    .filter(({ entry }) => entry.call !== undefined || entry.object !== undefined || exportNames(unit, id).length === 0)
    .filter((registration) => !isWrapped || hosts.some((host) => registers(host, [registration])))
    .flatMap((registration) => stepsOfFramework(program, registration));
}

function registers({ call }: Host, registrations: readonly Registration[]): boolean {
  return registrations.some(({ entry }) => entry.call === call);
}

function stepsOfHost(program: Program, carrier: ErrorCarrier, host: Host): readonly Step[] {
  const { unit, call } = host;
  // `memoize(load)` rejects as `load` does, and may keep that promise.
  if (memoises(host)) return [{ ...carrier, unit, id: call.result }, hazardAt('no-kept-promise', unit, call.span)];
  const timing = timingAt(program, host);
  if (timing === 'later' || timing === 'ignored') return [hazardAt('handled-error', unit, call.span)];
  return stepsOfArgument(program, carrier, host, timing === 'waited');
}

/** A framework catches the rejection only if the catalog says so. */
function stepsOfFramework(program: Program, { unit, entry: { call, object }, handler }: Registration): readonly Step[] {
  const library = object?.library ?? (call && libraryCalleeOf(program, { unit, call })?.library);
  const catcher = rejectionCatchers.find(({ framework }) => framework === library?.id);
  if (library === undefined || catcher === undefined) return [];
  const { versions, patch, maxParameters = Infinity } = catcher;
  const uncaught = hazardAt('catching-handler', handler.unit, factsOf(handler)?.span, library.title);
  if ((factsOf(handler)?.parameters.length ?? 0) > maxParameters) return [uncaught];
  const installed = (name: string): ReturnType<Program['binder']['packageVersion']> => program.binder.packageVersion(unit.path, name);
  if (versions === undefined || (patch !== undefined && installed(patch)?.range !== undefined)) return [];
  const name = library.packages.find((one) => installed(one)?.range !== undefined) ?? installedName(library) ?? library.id;
  return patch !== undefined && versionSatisfies(installed(name), versions) === 'no' ? [uncaught] : [];
}

/** Follows an argument into the project functions that receive it. `settles` means that the call's result rejects with the same error. */
export function stepsOfArgument(program: Program, carrier: ErrorCarrier, host: Host, settles: boolean): readonly Step[] {
  const { entries = [] } = carrier;
  if (entries.some(({ call }) => call === host.call)) return [];
  const inside = parametersAt(program, host).flatMap((parameter): Step | [] => {
    if (parameter === undefined) return [];
    const { fn: helper, id } = parameter;
    // A path that stays in its helper needs no way back.
    return { ...carrier, unit: helper.unit, id, isInHelper: settles, entries: settles ? [] : [{ ...host, helper }, ...entries] };
  });
  const mayBeWrapper = carrier.kind === 'function' ? mayReturnWrapper(program, host) : carrier.mayBeWrapper === true;
  if (settles) return [...inside, { ...carrier, unit: host.unit, kind: 'promise', id: host.call.result, mayBeWrapper }];
  return inside;
}
