/** The cures of HTTP calls, with axios and a server on loopback. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { format } from 'node:util';
import { loadFrom } from '../harness/load.ts';
import { INSTALLED } from '../hazards/examples.ts';
import { finish } from './forms.ts';
import type { Form, Operation } from './trials.ts';

type Failure = Error & { readonly code: string };

const TOKEN = 'dummy-token';

/** The server does the operation's work, and answers 503 if that fails. */
async function failureOf(op: Operation, method: string): Promise<Failure | undefined> {
  const { default: axios } = await loadFrom<{ default: (config: object) => Promise<unknown> }>(INSTALLED, 'axios');
  const server = createServer((_request, response) => {
    op.work().then(
      () => response.end(),
      () => response.writeHead(503).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    await axios({ url, method, proxy: false, headers: { authorization: `Bearer ${TOKEN}`, connection: 'close' } });
    return undefined;
  } catch (error) {
    return error as Failure;
  } finally {
    server.close();
  }
}

/** Goes on after a failure. An operation that logs the token does not count as finished. */
export const logged =
  (partsOf: (error: Failure) => unknown[]): Form =>
  async (op) => {
    const failure = await op.track(failureOf(op, 'GET'));
    if (failure === undefined || !format(...partsOf(failure)).includes(TOKEN)) await finish(op);
  };

/** A wrapper whose caller does not try again. */
export const wrapped =
  (method: string, retriedMethods: readonly string[]): Form =>
  async (op) => {
    const succeeds = async (): Promise<boolean> => (await op.track(failureOf(op, method))) === undefined;
    if ((await succeeds()) || (retriedMethods.includes(method) && (await succeeds()))) await finish(op);
  };
