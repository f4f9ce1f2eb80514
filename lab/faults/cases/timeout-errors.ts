/** Code that does not expect the error that a timeout adds. The control adds only the timeout, and the cure also handles its error. */
import { PassThrough, type Stream } from 'node:stream';
import { FAULTS, type Cases, type FaultCase, type Harm } from '../case.ts';
import { load } from '../packages.ts';
import { send, StatusError } from './request.ts';
import { SLOW_ANSWER_FAILS, timeout, type Client } from './timeouts.ts';

type Get = (callback?: (error: Error | null, response: { readonly statusCode: number }) => void) => Stream;
type RequestUse = (get: Get, resolve: (value: unknown) => void, reject: (error: Error) => void) => unknown;

/** Starts from the case that only adds the timeout, which becomes the control. */
function withHandling(timeoutOnly: FaultCase, { after }: FaultCase, harm: Harm): FaultCase {
  return { ...timeoutOnly, after, control: { form: timeoutOnly.after, fault: 'slowAnswer', harm } };
}

function requestTimeout(use: RequestUse): FaultCase {
  const client: Client =
    (options) =>
    async ({ url }) => {
      const { default: request } = await load<{ default: { get(url: string, options: object, callback: unknown): Stream } }>('request');
      return (id) => new Promise((resolve, reject) => use((callback) => request.get(`${url}/${id}`, options(), callback), resolve, reject));
    };
  return {
    ...timeout(client, 'request', 'request', ['request']),
    // Without error handling, a cut request ends the process before the cure too.
    faults: FAULTS.filter((fault) => fault !== 'typeError'),
    cost: SLOW_ANSWER_FAILS,
  };
}

const ignoresError: RequestUse = (get, resolve) => get((_error, response) => resolve(response.statusCode));
const testsError: RequestUse = (get, resolve, reject) => get((error, response) => (error ? reject(error) : resolve(response.statusCode)));
const readsStream: RequestUse = (get, resolve) => {
  const chunks: Buffer[] = [];
  get()
    .on('data', (chunk: Buffer) => chunks.push(chunk))
    .on('end', () => resolve(Buffer.concat(chunks)));
};
/** The listener of the destination does not get the errors of the request. */
const pipesStream: RequestUse = (get, resolve, reject) => get().pipe(new PassThrough()).on('finish', resolve).on('error', reject);

function withErrorListener(use: RequestUse): RequestUse {
  return (get, resolve, reject) => use(() => get().on('error', reject), resolve, reject);
}

/** The faulted call fills the cache, and the later call needs the cached value before its own request. */
function cachedFetch(onRejection: 'keep' | 'clear'): FaultCase {
  const client: Client =
    (options) =>
    ({ url }) => {
      let stored: Promise<void> | undefined;
      const cached = (id: string): Promise<void> =>
        (stored ??= send(url, id, options()).catch((error: unknown) => {
          if (onRejection === 'clear') stored = undefined;
          throw error;
        }));
      return async (id) => {
        if (id !== 'healthy') await cached(id);
        if (id !== 'faulted') await send(url, id, options());
      };
    };
  return { ...timeout(client, 'undici', 'fetch', []), cost: SLOW_ANSWER_FAILS };
}

/** A background request, whose `catch` rethrows the errors that it does not expect. */
function selectiveCatch(isExpected: (error: unknown) => boolean): FaultCase {
  const client: Client =
    (options) =>
    ({ url }) =>
    (id) => {
      void send(url, id, options()).catch((error: unknown) => {
        if (!isExpected(error)) throw error;
      });
      return Promise.resolve();
    };
  return timeout(client, 'undici', 'fetch', []);
}

const isRequestError = (error: unknown): boolean => error instanceof TypeError || error instanceof StatusError;
const isTimeout = (error: unknown): boolean => error instanceof Error && error.name === 'TimeoutError';

export const timeoutErrorCases: Cases = {
  'request-callback-timeout': withHandling(requestTimeout(ignoresError), requestTimeout(testsError), 'process ends'),
  'request-stream-timeout': withHandling(requestTimeout(readsStream), requestTimeout(withErrorListener(readsStream)), 'process ends'),
  'request-pipe-timeout': withHandling(requestTimeout(pipesStream), requestTimeout(withErrorListener(pipesStream)), 'process ends'),
  'cached-fetch-timeout': withHandling(cachedFetch('keep'), cachedFetch('clear'), 'later call fails'),
  'selective-catch-timeout': withHandling(
    selectiveCatch(isRequestError),
    selectiveCatch((error) => isRequestError(error) || isTimeout(error)),
    'process ends',
  ),
};
