/** Requests whose payload shows a payment or a message, whatever the functions around them are called. */
import {
  AMOUNT_FIELD,
  ASSESSMENT_WORD,
  MESSAGE_CONTENT_FIELD,
  PAYMENT_ENDPOINT_WORD,
  PAYMENT_INSTRUMENT_FIELD,
  RECIPIENT_FIELD,
} from '../../../heuristics/retry-writes.ts';
import { tokenise } from '../../../heuristics/tokenise.ts';
import type { CallRef } from '../../../values/abstract.ts';
import type { Program } from '../../../values/program.ts';
import { bodiesOf, memberRef } from './payload.ts';

/** `address` holds the URL and the names that it is built from; `purpose` is the name of the sending function. */
export function sendsPaymentOrMessage(program: Program, ref: CallRef, address: readonly string[], purpose: string): boolean {
  const words = address.flatMap((text) => tokenise(text));
  if ([...words, ...tokenise(purpose)].some((word) => ASSESSMENT_WORD.test(word))) return false;
  const isPaymentEndpoint = words.some((word) => PAYMENT_ENDPOINT_WORD.test(word));
  return ref.call.arguments
    .flatMap(({ value }) => bodiesOf(program, { ...ref, id: value }))
    .some((body) => {
      const has = (field: RegExp): boolean => memberRef(program, body, (key) => field.test(key)) !== undefined;
      if (has(AMOUNT_FIELD) && (isPaymentEndpoint || has(PAYMENT_INSTRUMENT_FIELD))) return true;
      return has(RECIPIENT_FIELD) && has(MESSAGE_CONTENT_FIELD);
    });
}
