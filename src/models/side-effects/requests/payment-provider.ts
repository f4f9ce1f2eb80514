/** Which payment provider a request goes to, as far as its key is known. */
import { paymentKeys, urlOptions, type PaymentKey } from '../../../catalog/index.ts';
import {
  calleeText,
  creationOptions,
  possibleValuesOf,
  type CallRef,
  type OperationCallee,
  type Program,
} from '../../../link/values/index.ts';
import { addressText } from './safe-posts.ts';

export function paymentKeyOf(program: Program, ref: CallRef, callee: OperationCallee): PaymentKey | undefined {
  const {
    category,
    packages: [name = ''],
  } = callee.library;
  if (category !== 'http' && category !== 'vendor' && category !== 'rpc') return undefined;
  const text = category === 'http' ? fullUrl(program, ref, callee) : `${name} ${calleeText(ref.unit, ref.call)}`;
  return paymentKeys.find(({ request }) => request.test(text));
}

export function fullUrl(program: Program, ref: CallRef, { on }: OperationCallee): string {
  const address = addressText(program, ref);
  if (address.includes('://') || on?.creation === undefined) return address;
  const options = creationOptions(program, on.creation);
  const base = urlOptions.flatMap((option) => possibleValuesOf(program.property(options, option))).find((value) => value.is === 'constant');
  return base === undefined ? address : `${String(base.value).replace(/\/$/, '')}/${address.replace(/^\//, '')}`;
}
