/** The functions that the runtime or a framework calls as the process starts. */
import { startupHooks } from '../../catalog/index.ts';
import { factsOf, type FunctionRef } from '../../link/callgraph/index.ts';

/** A module body, a framework hook, or the constructor of a decorated class, which a container creates. */
export function isStartUpRoot(fn: FunctionRef): boolean {
  const { kind, name = '', class: classId } = factsOf(fn) ?? {};
  if (kind === 'constructor') return (fn.unit.class(classId)?.decorators.length ?? 0) > 0;
  // Next.js calls `register` in its instrumentation file.
  if (name === 'register') return /(?:^|\/)instrumentation\.\w+$/.test(fn.unit.path);
  return kind === 'module' || startupHooks.includes(name);
}

/** Like `isStartUpRoot`, but accepts any constructor, since what a constructor sets up lasts as long as its object. */
export function mayBeStartUpRoot(fn: FunctionRef): boolean {
  return factsOf(fn)?.kind === 'constructor' || isStartUpRoot(fn);
}
