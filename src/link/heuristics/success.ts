/** The names of a flag that says whether a call succeeded. Every pattern that accepts such a flag takes its words from here. */
import { heuristic } from './define.ts';

const REPLY_WORDS = 'ok|success';
const SUCCESS_WORDS = `${REPLY_WORDS}|succeeded|isOk|isSuccess`;

/** A whole name that is a success flag, or one of `others`. */
const successOr = (others: string, flags?: 'i'): RegExp => new RegExp(`^(?:${SUCCESS_WORDS}|${others})$`, flags);

export const SUCCESS_FLAG = heuristic(new RegExp(`^(?:${SUCCESS_WORDS})$`), ['ok', 'isSuccess'], ['status']);
/** The flags that speak of the call itself. A `succeeded` in a reply may belong to a job that is still running. */
export const REPLY_FLAG = heuristic(new RegExp(`^(?:${REPLY_WORDS})$`), ['ok', 'success'], ['succeeded']);
/** The flag of work that is given to another party. */
export const HANDED_OVER_FLAG = heuristic(successOr('(?:is)?(?:sent|delivered)|isSucceeded', 'i'), ['ok', 'sent'], ['status']);
export const BODY_STATUS_FIELD = heuristic(successOr('status|code|err(or)?s?(_?code)?', 'i'), ['errors', 'errcode'], ['items']);
/** `!response.ok`, `response.status !== 200`, `status >= 300` say that it failed, and not why. */
export const GENERIC_STATUS_WORD = heuristic(successOr('status|statusCode|20\\d|299|300'), ['ok', '200'], ['429']);
export const SUCCESS_CODE = heuristic(successOr('2\\d\\d', 'i'), ['200', 'ok'], ['404']);
/** The fields in which a lock says whether it was taken. */
export const SUCCESS_PROPERTY = heuristic(successOr('claimed|acquired|obtained'), ['acquired', 'ok'], ['owner']);
export const OUTCOME_PROPERTY = heuristic(successOr('is[A-Z]\\w*|acquired'), ['acquired', 'isErr'], ['token']);
