/** Finds the hooks through which a client passes each failed request. */
import { methodCalls, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';

/** Each `client.interceptors.response.use(pass, onError)` of the file. */
export function responseInterceptorsIn(unit: FileUnit): readonly { readonly call: CallEvent; readonly client: ValueId }[] {
  return methodCalls(unit, 'use').flatMap(({ call, object }) => {
    const hooks = unit.value(object);
    const interceptors = hooks?.kind === 'member' && hooks.property === 'response' ? unit.value(hooks.object) : undefined;
    return interceptors?.kind === 'member' && interceptors.property === 'interceptors' ? { call, client: interceptors.object } : [];
  });
}
