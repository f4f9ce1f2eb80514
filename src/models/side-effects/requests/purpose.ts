/** What a remote call is for: payments, mail, telemetry, a cache or ordinary work. */
import type { Product } from '../../../catalog/index.ts';
import { CACHE_WORD, TELEMETRY_WORD, tokenise } from '../../../link/heuristics/index.ts';
import { nearestFunctionName } from '../../../link/ir/index.ts';
import type { ExposedCall } from '../../../link/program-facts.ts';
import { calleeText, effectOf, libraryRef, type CallRef, type OperationCallee, type Program } from '../../../link/values/index.ts';
import { awsProduct, productAtHost, productOfModule } from '../../libraries/index.ts';
import type { Store } from '../statements/store.ts';
import { isCostly } from './effect-names.ts';
import { identifiersInUrl } from './non-idempotent.ts';
import { addressText } from './safe-posts.ts';

/** The purpose of a remote call or of a new client. The role of the product in the catalog takes precedence over names. */
export function purposeOf(program: Program, ref: CallRef, callee: OperationCallee, resource?: Store): ExposedCall['target'] {
  const { category } = callee.library;
  const address = category === 'http' ? addressText(program, ref) : '';
  const role = productOf(program, ref, callee, address)?.role;
  if (role !== undefined) return role;
  if (category === 'mail') return 'mail';
  const words = [
    calleeText(ref.unit, ref.call),
    nearestFunctionName(ref.unit, ref.call.function) ?? '',
    resource?.table ?? '',
    ...(category === 'http' ? [address, ...identifiersInUrl(ref)] : [resource?.key?.words ?? '']),
  ].flatMap(tokenise);
  // Reading metrics, as a dashboard does, is ordinary work.
  if (namesTelemetry(words) && effectOf(program, ref, callee) !== 'read') return 'telemetry';
  if (category === 'cache') return words.some((word) => CACHE_WORD.test(word)) ? 'cache' : 'key-value';
  return category === 'database' ? 'database' : 'service';
}

/** `sendMetrics`, but not `sendBillingMetrics`. */
function namesTelemetry(words: readonly string[]): boolean {
  return words.some((word) => TELEMETRY_WORD.test(word)) && !words.some(isCostly);
}

export function productOf(program: Program, ref: CallRef, { library, on }: OperationCallee, address: string): Product | undefined {
  const host = /^https?:\/\/([\w.-]+)/.exec(address)?.[1];
  if (host !== undefined) return productAtHost(host);
  const { unit, call } = on?.creation ?? ref;
  const imported = productOfModule(libraryRef(program, library, unit.path, call.callee).module ?? library.id);
  // `new AWS.SQS()`: one module has all services.
  return imported ?? (library.traits?.namesAwsService && call.construct ? awsProduct(unit.callName(call)) : undefined);
}

/** Whether the call goes to a queue or a broker, or to SQS behind its cloud's general SDK. SNS may send an SMS. */
export function goesToQueue(program: Program, ref: CallRef, callee: OperationCallee): boolean {
  const { category } = callee.library;
  return category === 'cloud' ? productOf(program, ref, callee, '')?.type === 'queue' : category === 'queue' || category === 'broker';
}
