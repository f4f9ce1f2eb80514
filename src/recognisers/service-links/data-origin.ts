/** Tells an address that comes from a request, a message or a store from one that the system is configured with. */
import { APPLICATION_OBJECT, DATA_READ, SETTING_NAME, spacedWords } from '../../link/heuristics/index.ts';
import type { CallEvent, Value } from '../../link/ir/index.ts';
import { callees, type Program, type Ref } from '../../link/values/index.ts';

/** Whether a value that cannot be followed further is data: the `req` of `req.body.config.url`, or `await tenants.findOne()`. */
export function isDataOrigin(program: Program, ref: Ref, path: readonly string[]): boolean {
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'parameter') return !holdsSettings(ref, value, path);
  const call = ref.unit.callOf(ref.id);
  return call !== undefined && readsData(program, ref, call);
}

function holdsSettings({ unit }: Ref, value: Extract<Value, { kind: 'parameter' }>, path: readonly string[]): boolean {
  const fn = unit.function(value.function);
  // Without a visible construction, a container supplies the argument.
  if (fn?.kind === 'constructor') return true;
  const parameter = fn?.parameters[value.index];
  // `@Body() config` is part of a request.
  if (parameter === undefined || parameter.decorators.length > 0) return false;
  const names = parameter.name === undefined ? path : [parameter.name, ...path];
  const holder = names.find((name) => !APPLICATION_OBJECT.test(name)) ?? '';
  return SETTING_NAME.test(spacedWords(holder));
}

/** A cloud SDK may read a parameter store, which holds configuration. */
function readsData(program: Program, { unit, frame }: Ref, call: CallEvent): boolean {
  const isRemote = callees(program, { unit, call, frame }).some(
    (callee) => callee.is === 'operation' && callee.operation.is === 'remote-call' && callee.library.category !== 'cloud',
  );
  return isRemote || DATA_READ.test(unit.callName(call));
}
