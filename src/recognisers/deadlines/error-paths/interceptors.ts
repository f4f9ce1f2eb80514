/** An interceptor sees the error before any caller does: `api.interceptors.response.use(pass, () => ({ data: [] }))`. */
import { unitsInScope } from '../../../link/callgraph/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { argument, libraryCalleeOf, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { responseInterceptorsIn } from '../../errors/index.ts';
import { hazardAt, type Hazard } from '../model/hazard.ts';
import { handlerMayFallBack } from './fallbacks.ts';

/** An interceptor that may hide the error of this request. If either client is not known, the two may be the same. */
export function fallbackInInterceptor(program: Program, request: CallRef): Hazard | undefined {
  const callee = libraryCalleeOf(program, request);
  if (callee?.library.kinds.interceptors === undefined) return undefined;
  const mayBeSender = (client: Abstract): boolean =>
    client.is !== 'library' || client.injected || callee.on?.injected === true || client.creation?.call === callee.on?.creation?.call;
  const found = hidingInterceptors(program, request.unit).find(({ client }) => mayBeSender(client));
  return found && hazardAt('no-fallback', found.unit, found.call.span);
}

const hidingInterceptors = defineQuery(
  (program: Program, seenFrom: FileUnit): readonly (CallRef & { readonly client: Abstract })[] =>
    unitsInScope(program, seenFrom).flatMap((unit) =>
      responseInterceptorsIn(unit)
        .filter(({ call }) => call.arguments.length > 1 && handlerMayFallBack(program, argument(program, { unit, call }, 1)))
        .map(({ call, client }) => ({ unit, call, client: program.evaluate({ unit, id: client }) })),
    ),
  { key: programOrFile },
);
