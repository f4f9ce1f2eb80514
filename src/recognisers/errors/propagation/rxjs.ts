/** Recognises the error handling of RxJS: `http.get(url).pipe(catchError(() => of([])))`. */
import { streams } from '../../../catalog/index.ts';
import { callsNamed, methodCalls, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';

/** Each `catchError(…)` call, with the observable that it is piped onto as `object`. */
export function catchErrorCalls(unit: FileUnit): readonly { readonly call: CallEvent; readonly object: ValueId }[] {
  return callsNamed(unit, [streams.catching])
    .filter(({ callee }) => isRxjsImport(unit, callee, 'catching'))
    .flatMap((call) => {
      const pipe = methodCalls(unit, 'pipe').find((candidate) => candidate.call.arguments.some(({ value }) => value === call.result));
      return pipe === undefined ? [] : [{ call, object: pipe.object }];
    });
}

/** The catalog's roles are `catching` for `catchError`, `giving` for `of`, `failing` for `throwError`, and `empty` for `EMPTY`. */
export function isRxjsImport(unit: FileUnit, id: ValueId, role: 'catching' | 'giving' | 'failing' | 'empty'): boolean {
  const value = unit.value(id);
  return value?.kind === 'import' && value.name === streams[role] && streams.package.test(value.specifier);
}
