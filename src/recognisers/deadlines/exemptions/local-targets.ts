/** Recognises requests that do not cross the network: those to a loopback address, and those for a bundled file. */
import type { RemoteCallOperation } from '../../../catalog/schema.ts';
import {
  argument,
  argumentRef,
  creationOptions,
  knownPrefix,
  laterWritesTo,
  optionAt,
  possibleValuesOf,
  refKeys,
  type Abstract,
  type CallRef,
  type Program,
  type Ref,
} from '../../../link/values/index.ts';
import { memberRef } from '../../../models/side-effects/index.ts';
import type { RemoteCallee } from '../model/callees.ts';
import type { Client } from '../model/client.ts';
import { encodedAddress, hostComesFrom, hostIsSetting, readsSetting } from '../model/settings.ts';

/** A request to `0.0.0.0` does not leave the machine either. */
const LOOPBACK = /^(?:http|ws)s?:\/\/(localhost|0\.0\.0\.0|127\.\d{1,3}\.\d{1,3}\.\d{1,3}|\[::1\])([:/]|$)/i;

/** `https://host` or `//host`, for which `new URL(path, base)` ignores the path of the base. */
const ABSOLUTE_URL = /^(?:[a-z][\w+.-]*:|\/\/)/i;

/**
 * `fetch('http://localhost:9000')`, `axios({ url: 'http://localhost:9000' })`. Every possible value must be local, so
 * `process.env.URL ?? 'http://localhost'` does not count.
 */
export function targetsLoopback(program: Program, ref: CallRef, { operation, library }: RemoteCallee): boolean {
  const position = operation.url ?? (library.category === 'http' ? 0 : undefined);
  return position !== undefined && isLoopbackAt(program, ref, position);
}

/** Whether this argument is a loopback address, and no setting can change that. */
export function isLoopbackAt(program: Program, ref: CallRef, position: number): boolean {
  const written = argumentRef(ref, position);
  const address = typeof written === 'object' ? evaluateAddress(program, written) : argument(program, ref, position);
  if (address === undefined) return false;
  const urls = possibleValuesOf(address).map((one) => (one.is === 'object' ? optionAt(program, one, 'url') : one));
  if (!startWithLoopback(program, urls) || hostIsSetting(program, ref, position)) return false;
  const mayBecomeRemote = (part: Ref): boolean =>
    !startWithLoopback(
      program,
      laterWritesTo(program, part).map(({ value }) => value),
    );
  return typeof written !== 'object' || !hostComesFrom(program, written, mayBecomeRemote);
}

/** Follows `base + path` and `${base}/orders` to `base`, which may be built in the same way. */
function startWithLoopback(program: Program, urls: readonly Abstract[]): boolean {
  const pending = urls.flatMap(possibleValuesOf);
  const seen = new Set<string>();
  const keyOf = refKeys();
  for (const url of pending) {
    if (LOOPBACK.test(knownPrefix(program, url))) continue;
    const start = url.is === 'computed' || url.is === 'template' ? leadingPart(url.ref) : undefined;
    if (start === undefined) return false;
    if (seen.has(keyOf(start))) continue;
    seen.add(keyOf(start));
    pending.push(...possibleValuesOf(evaluateAddress(program, start)));
  }
  return true;
}

function leadingPart(text: Ref): Ref | undefined {
  const value = text.unit.value(text.id);
  if (value?.kind === 'binary') return value.operator === '+' ? { ...text, id: value.left } : undefined;
  const id = value?.kind === 'template' && value.quasis[0] === '' ? value.parts[0] : undefined;
  return id === undefined ? undefined : { ...text, id };
}

function evaluateAddress(program: Program, address: Ref): Abstract {
  return program.evaluate(encodedAddress(address) ?? address);
}

/** `createProxyMiddleware({ target: 'http://localhost:9000' })`, `proxy('localhost:9000')`. A `router` may override the target. */
export function forwardsToLoopback(program: Program, { creation, operation }: Client): boolean {
  const place = operation.is === 'client' ? operation.forwardsTo : undefined;
  if (place === undefined) return false;
  const option = (name: string) => memberRef(program, creationOptions(program, creation), (key) => key === name);
  const target = 'option' in place ? option(place.option) : argumentRef(creation, place.argument);
  if (typeof target !== 'object' || option('router') !== undefined || readsSetting(program, target)) return false;
  const starts = possibleValuesOf(program.evaluate(target)).map((url) => knownPrefix(program, url));
  return starts.every((start) => LOOPBACK.test(start) || LOOPBACK.test(`http://${start}`));
}

/** `fetch(new URL('./font.ttf', import.meta.url))`. Any path without a scheme counts, including a bundler's alias. */
export function readsBundledFile(ref: CallRef, operation: RemoteCallOperation): boolean {
  const url = operation.url === undefined ? undefined : argumentRef(ref, operation.url);
  if (url === undefined || url === 'spread') return false;
  const creation = url.unit.callOf(url.id);
  const callee = url.unit.callee(creation);
  if (creation?.construct !== true || callee?.kind !== 'global' || callee.name !== 'URL') return false;
  const [path, base] = creation.arguments.map(({ value }) => url.unit.value(value));
  const isRelative = path?.kind === 'constant' && typeof path.value === 'string' && !ABSOLUTE_URL.test(path.value);
  const baseObject = base?.kind === 'member' && base.property === 'url' ? url.unit.value(base.object) : undefined;
  return isRelative && baseObject?.kind === 'unknown' && baseObject.what === 'import.meta';
}
