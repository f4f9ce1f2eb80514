/** How a function ends its work: by a callback or by a response. */
export { continuationOf, endsInCallback, isCallbackName, isCompletionCallback, isInCallbackResult, resumeOffset } from './continuation.ts';
export {
  handsOnResponse,
  isUnawaitedAfterResponse,
  mayRespond,
  readsResponse,
  respondsInCallback,
  responseBefore,
  sendsResponse,
} from './responses.ts';
