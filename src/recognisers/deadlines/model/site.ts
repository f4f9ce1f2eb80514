/** Builds the fields that all kinds of `DeadlineSite` share. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { locate } from '../../../link/ir/index.ts';
import type { DeadlineSite, Related } from '../../../link/program-facts.ts';
import { calleeText, libraryRef, type CallRef, type Program } from '../../../link/values/index.ts';

const MAX_RELATED_CALLS = 3;

/** The values of a site's fields unless its builder overrides them. */
export const SITE_DEFAULTS = { related: [], ineffective: [], effect: 'unknown' } as const satisfies Partial<DeadlineSite>;

/** Locates and names the call `ref`. For a wrapper, `libraryCall` is the request or construction inside it. */
export function describeLibraryCall(
  program: Program,
  ref: CallRef,
  library: LibraryFacts,
  libraryCall = ref,
): Pick<DeadlineSite, 'location' | 'callee' | 'library' | 'packageDirectory'> {
  return {
    location: locate(ref.unit, ref.call.span),
    callee: calleeText(ref.unit, ref.call),
    library: libraryRef(program, library, libraryCall.unit.path, libraryCall.call.callee),
    packageDirectory: program.binder.packageOf(ref.unit.path),
  };
}

/** The first few calls, as related locations of a finding. */
export function relatedCalls(calls: readonly CallRef[], message: string): readonly Related[] {
  return [...new Map(calls.map((ref) => [ref.call, ref])).values()]
    .slice(0, MAX_RELATED_CALLS)
    .map(({ unit, call }) => ({ location: locate(unit, call.span), message }));
}

export function filesOfCalls(calls: readonly CallRef[]): readonly string[] {
  return [...new Set(calls.map(({ unit }) => unit.path))];
}
