/** The calls that lead to the code of a finding. They are found by name, since the gate has no linked program. */
import { directoryOf } from '../../base/directory-of.ts';
import type { CallEvent, FunctionFacts, SourceFile, Span } from '../../extract/file-facts.ts';
import { Describer } from '../describe/call-target.ts';
import type { FileAt, Reported } from '../describe/finding-calls.ts';
import { declarationAt } from '../describe/fingerprint.ts';
import { namedFunctionsAt, referencesIn, type Caller } from '../describe/sends.ts';
import { stemOf } from '../match/identity.ts';

/** A way to run the code of a finding: through one function, or through some that call each other. */
export interface Use {
  /** From the call of the function around the finding, outwards. */
  readonly calls: readonly Caller[];
  /** The last of those. */
  readonly start: Caller;
  readonly functions: readonly Declared[];
}

export interface Declared {
  readonly path: string;
  readonly file: SourceFile;
  readonly fn: FunctionFacts & { readonly name: string };
}

/** Where to look for calls. A name cannot tell `http.get()` from `cache.get()`, so each gate adds what it knows. */
export interface Callers {
  readonly paths: readonly string[];
  readonly fileAt: FileAt;
  /** Tells without parsing which files cannot call a function. */
  readonly textOf: (path: string) => string | undefined;
  /** Asked of other files than the function's own. */
  readonly mayKnow?: (text: string, declared: Declared) => boolean;
  readonly mayInvoke?: (caller: Caller, declared: Declared) => boolean;
}

/** The most functions between the old place and the finding. */
const MAX_DEPTH = 3;

/**
 * Follows every way to a finding outwards, until `claim` has an answer for it. A way that ends without one gives undefined.
 * The search goes only as far as its results are read.
 */
export function claimUses<T>(
  { finding: { location }, file }: { readonly finding: Reported; readonly file: SourceFile },
  callers: Callers,
  claim: (use: Use) => T | undefined,
): IteratorObject<T | undefined> {
  const followed = new Set<CallEvent>();
  function* outwards(inner: Omit<Use, 'start'>, path: string, at: SourceFile, offset: number): Generator<T | undefined> {
    // Nothing calls the `useFactory` of an object by name, so the function around it counts.
    const uses = namedFunctionsAt(at, offset)
      .values()
      .map((fn) => usesOf({ path, file: at, fn }, inner, callers))
      .find((some) => some.length > 0);
    if (uses === undefined) yield undefined;
    for (const use of uses ?? []) {
      const { start } = use;
      const answer = claim(use);
      const endsHere = answer !== undefined || use.calls.length === MAX_DEPTH || followed.has(start.call);
      followed.add(start.call);
      if (endsHere) yield answer;
      else yield* outwards(use, start.path, start.file, start.call.span[0]);
    }
  }
  return outwards({ calls: [], functions: [] }, location.path, file, location.start.offset);
}

function usesOf(declared: Declared, inner: Omit<Use, 'start'>, { paths, textOf, fileAt, mayKnow, mayInvoke }: Callers): readonly Use[] {
  const { fn } = declared;
  const others = paths.flatMap((path) => {
    const text = (path === declared.path ? undefined : textOf(path)) ?? '';
    const file = text.includes(fn.name) && mayKnow?.(text, declared) !== false ? fileAt(path) : undefined;
    return file ? { path, file } : [];
  });
  return [declared, ...others].flatMap(({ path, file }) =>
    (referencesIn(file).get(fn.name) ?? [])
      .filter(({ call }) => path !== declared.path || !contains(fn.span, call.span))
      .map(({ call, isInvoked }): Caller => ({ path, file, call, invokes: isInvoked ? fn : undefined }))
      .filter((start) => mayLeadTo(declared, start) && mayInvoke?.(start, declared) !== false)
      .map((start) => ({ calls: [...inner.calls, start], start, functions: [...inner.functions, declared] })),
  );
}

/** Whether a text names the function's file or folder, or imports the function or its class by name, as from a workspace package. */
export function mayImport(text: string, { path, file, fn }: Declared): boolean {
  const modules = [path, directoryOf(path)].map(stemOf);
  const names = [fn.name, ...declarationAt(file.facts, fn.span[0]).split('.')].map((name) => RegExp.escape(name));
  return modules.some((module) => text.includes(module)) || new RegExp(`[{,]\\s*(?:${names.join('|')})\\s*(?:[,}:]|as\\s)`).test(text);
}

/** A package's method, as in `axios.get` or `router.get`, is no `get` of the project. Nor is one that another file declares for itself. */
function mayLeadTo(declared: Declared, { path, file, call, invokes }: Caller): boolean {
  if (invokes === undefined) return true;
  const kind = file.facts.values[call.callee]?.kind;
  if (kind === 'function') return path === declared.path;
  const [root] = new Describer(file).value(call.callee).split(/[.(]/, 1);
  return !file.facts.imports.some(({ specifier }) => specifier === root);
}

export function contains([start, end]: Span, [innerStart, innerEnd]: Span): boolean {
  return start <= innerStart && innerEnd <= end;
}
