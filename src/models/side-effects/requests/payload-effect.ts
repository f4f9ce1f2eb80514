/** Requests whose payload shows a payment or a message, whatever the functions around them are called. */
import { ASSESSMENT_WORD, MESSAGE_CONTENT_FIELD, RECIPIENT_FIELD, tokenise } from '../../../link/heuristics/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { isAmountField, isInstrumentField, moneyInNames } from '../../money/index.ts';
import { bodiesOf, memberRef } from './payload.ts';

/** `address` holds the URL and the names that it is built from; `purpose` is the name of the sending function. */
export function sendsPaymentOrMessage(program: Program, ref: CallRef, address: readonly string[], purpose: string): boolean {
  const words = address.flatMap((text) => tokenise(text));
  if ([...words, ...tokenise(purpose)].some((word) => ASSESSMENT_WORD.test(word))) return false;
  const mentionsMoney = moneyInNames(...words) !== undefined;
  return ref.call.arguments
    .flatMap(({ value }) => bodiesOf(program, { ...ref, id: value }))
    .some((body) => {
      const has = (isField: (key: string) => boolean): boolean => memberRef(program, body, isField) !== undefined;
      if (has(isAmountField) && (mentionsMoney || has(isInstrumentField))) return true;
      return has((key) => RECIPIENT_FIELD.test(key)) && has((key) => MESSAGE_CONTENT_FIELD.test(key));
    });
}
