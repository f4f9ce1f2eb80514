/** Recognises requests that only make sense in a browser: they use a relative URL, or ask for the browser's cookies. */
import type { OptionPositions } from '../../../catalog/schema.ts';
import { membersAsWritten } from '../../../link/ir/index.ts';
import { argument, knownPrefix, optionsArgument, possibleValuesOf, unknown } from '../../../link/values/index.ts';
import type { Abstract, CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { fileEntries } from '../../../models/entries/index.ts';
import { hostIsSetting } from '../model/settings.ts';
import { isSpanInFunction } from '../model/syntax.ts';
import { assignedDefaults, hasInterceptor } from '../options/defaults.ts';
import { importsServerModule, isReachedByHandler } from './server-evidence.ts';

/** `site` is the call of the wrapper that sends the request, if there is one. */
export function isBrowserRequest(program: Program, ref: CallRef, callee: OperationCallee, site = ref): boolean {
  const { operation, library } = callee;
  const needsCookies = (): boolean =>
    usesBrowserCookies(program, ref, operation.options ?? []) && !isReachedByHandler(program, site, operation.is === 'client');
  if (operation.is === 'client') return library.category === 'http' && needsCookies();
  if (operation.is !== 'remote-call' || (operation.url === undefined && library.category !== 'http')) return false;
  return lacksHost(program, ref, callee) || needsCookies();
}

/** `get('/orders')` without a base URL, or any URL that is not absolute with `baseURL: '/api'`. */
function lacksHost(program: Program, ref: CallRef, callee: OperationCallee): boolean {
  const { operation, on } = callee;
  if (operation.is !== 'remote-call' || operation.url === undefined) return false;
  const address = argument(program, ref, operation.url);
  if (address === undefined) return false;
  const bases = baseUrlsOf(program, ref, callee);
  if (bases.length > 0 && !allStartLike(program, bases, isRelativeUrl)) return false;
  // An interceptor may add the host.
  if (operation.base !== undefined && on !== undefined && hasInterceptor(program, on, ref)) return false;
  const isRelative = bases.length > 0 ? !allStartLike(program, [address], isAbsoluteUrl) : allStartLike(program, [address], isRelativeUrl);
  return isRelative && !hostIsSetting(program, ref, operation.url);
}

/** `axios.get('/orders', { baseURL })`, or else `axios.defaults.baseURL = url`. */
function baseUrlsOf(program: Program, ref: CallRef, { operation, on }: OperationCallee): readonly Abstract[] {
  if (operation.is !== 'remote-call' || operation.base === undefined) return [];
  const perCall = program.property(optionsArgument(program, ref, operation.options ?? []), operation.base.option);
  if (perCall.is !== 'undefined') return [perCall];
  // A bundle has one process, whose entry is usually not seen.
  const assigned = on === undefined ? [] : assignedDefaults(program, on, operation.base.write, ref, () => 'yes');
  return assigned.map((value) => value ?? unknown('the address is not in the code'));
}

function allStartLike(program: Program, values: readonly Abstract[], test: (beginning: string) => boolean): boolean {
  return values.every((value) => possibleValuesOf(value).every((text) => test(knownPrefix(program, text))));
}

/** `/orders`, `api/orders`, and neither `//host` nor `https:`. */
function isRelativeUrl(text: string): boolean {
  return /^(?:\/(?!\/)|\.{0,2}[\w-]+\/)/.test(text);
}

function isAbsoluteUrl(text: string): boolean {
  return /^[\w+.-]*:?\/\//.test(text);
}

/** `credentials: 'include'` or `withCredentials: true`. Both are also copied into server code, so signs of a server override them. */
function usesBrowserCookies(program: Program, ref: CallRef, positions: OptionPositions): boolean {
  if (ref.call.arguments.length === 0) return false;
  const options = optionsArgument(program, ref, positions);
  const credentials = program.property(options, 'credentials');
  const withCredentials = program.property(options, 'withCredentials');
  const includesCredentials = credentials.is === 'constant' && (credentials.value === 'include' || credentials.value === 'same-origin');
  const enablesCredentials = withCredentials.is === 'constant' && withCredentials.value === true;
  if (!includesCredentials && !enablesCredentials) return false;
  return !setsCookieHeader(program, options) && !importsServerModule(program, ref.unit) && !isInRouteHandler(program, ref);
}

/** `headers: { cookie }`, which browsers forbid. A conditionally spread header does not count, as that code runs on both sides. */
function setsCookieHeader(program: Program, options: Abstract): boolean {
  const headers = program.property(options, 'headers');
  return possibleValuesOf(headers).some((object) => {
    const literal = object.is === 'object' ? object.ref.unit.value(object.ref.id) : undefined;
    return (
      literal?.kind === 'object' && membersAsWritten(literal).some((member) => member.kind === 'property' && /^cookie$/i.test(member.key))
    );
  });
}

/** Whether the call is in the handler of a file-based route, such as `GET` in `app/orders/route.ts`. */
function isInRouteHandler(program: Program, { unit, call }: CallRef): boolean {
  const handlers = fileEntries(program, unit).flatMap((entry) => entry.handlers);
  return handlers.some((handler) => handler.unit === unit && isSpanInFunction(unit, handler.function, call.span));
}
