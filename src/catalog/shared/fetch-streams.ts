/** What fetch needs where its body flows on: a signal ends that as well. */
export const whileSilent = 'pass the signal of an `AbortController` whose timer you clear when the headers arrive';
