// One process of a scenario. It imports the example named by its argument, then runs the parent's commands.
import http, { createServer, type ClientRequest, type RequestListener } from 'node:http';
import { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { portOf } from '../servers/listen.ts';
import { deliver, deliverCheckout, deliverDecline } from './stripe.ts';

export type RequestFault = 'none' | 'refused' | 'timeout';

export type Command =
  | { readonly kind: 'fail-requests'; readonly faults: readonly RequestFault[] }
  | { readonly kind: 'call' | 'attempt' | 'begin' | 'call-and-stall'; readonly name: string; readonly args: readonly unknown[] }
  | { readonly kind: 'skew-clock'; readonly ms: number }
  | { readonly kind: 'stall-on-response'; readonly containing: string }
  | { readonly kind: 'listen' | 'tick' };

interface Example {
  readonly app?: RequestListener;
  readonly task?: { readonly stop: () => unknown; readonly execute: () => Promise<unknown> };
  readonly [name: string]: unknown;
}

const example = (await import(pathToFileURL(process.argv[2] ?? '').href)) as Example;
// The scenario fires the schedule, so the real time of day must not.
await example.task?.stop();

process.on('disconnect', () => process.exit(0));
// An error ends the process, which fails the scenario.
process.on('message', (command: Command) => void Promise.resolve(run(command)).then((value) => process.send?.({ value })));
process.send?.({ value: 'ready' });

function run(command: Command): unknown {
  switch (command.kind) {
    case 'call':
      if (command.name === 'task') return run({ kind: 'tick' });
      if (isApp(example[command.name])) return serveOnce(example[command.name] as RequestListener, ...(command.args as readonly string[]));
      return (example[command.name] as (...args: readonly unknown[]) => unknown)(...command.args);
    case 'attempt':
      return Promise.allSettled([run({ ...command, kind: 'call' })]).then(
        ([result]) => result.status === 'fulfilled' && result.value !== false,
      );
    case 'begin':
      // For a function that runs until it fails.
      Promise.resolve(run({ ...command, kind: 'call' })).catch((error: unknown) =>
        console.error(`${command.name} ended: ${String(error)}`),
      );
      return undefined;
    case 'call-and-stall': {
      // Stops at the function's first `await`, until `SIGCONT`.
      const result = run({ ...command, kind: 'call' });
      process.kill(process.pid, 'SIGSTOP');
      return result;
    }
    case 'stall-on-response':
      stallOnResponse(command.containing);
      return undefined;
    case 'fail-requests':
      for (const fault of command.faults.toReversed()) failNextRequest(fault);
      return undefined;
    case 'listen':
      return portOf(createServer(example.app));
    case 'tick':
      return example.task?.execute();
    case 'skew-clock': {
      const realNow = Date.now.bind(Date);
      Date.now = (): number => realNow() + command.ms;
      return undefined;
    }
  }
}

function isApp(exported: unknown): boolean {
  return typeof exported === 'function' && 'listen' in exported;
}

/** Sends an Express app a request with this method, a checkout's events, a decline's, or the event of the payment with this number. */
async function send(port: number, request: string | number, path: string): Promise<string> {
  if (typeof request === 'number') return deliver(port, request);
  if (request === 'declined') return deliverDecline(port);
  if (request === 'checkout') return deliverCheckout(port);
  return `status ${(await fetch(`http://127.0.0.1:${port}${path}`, { method: request })).status}`;
}

/** Rejects if the sender would try again. */
async function serveOnce(app: RequestListener, request: string | number = 1, path = '/'): Promise<void> {
  const server = createServer(app);
  const answer = await send(await portOf(server), request, path);
  server.close();
  if (answer !== 'status 200') throw new Error(`the app gave ${answer}`);
}

/** A refusal is injected, because another process could take a closed port. A timeout fires as soon as the request is sent. */
function failNextRequest(fault: RequestFault): void {
  const later = http.request;
  http.request = (...args: unknown[]): ClientRequest => {
    http.request = later;
    const request = new http.ClientRequest(...(args as ConstructorParameters<typeof ClientRequest>));
    if (fault === 'refused') request.destroy(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' }));
    if (fault === 'timeout') request.once('finish', () => request.setTimeout(1));
    return request;
  };
}

/** Stops the process once, until `SIGCONT`, while it handles a response. Like a long garbage collection, this lets no timer run first. */
function stallOnResponse(text: string): void {
  let hasStalled = false;
  Socket.prototype.push = function (this: Socket, chunk: unknown, encoding?: BufferEncoding): boolean {
    if (!hasStalled && Buffer.isBuffer(chunk) && chunk.includes(text)) {
      hasStalled = true;
      process.kill(process.pid, 'SIGSTOP');
    }
    return Duplex.prototype.push.call(this, chunk, encoding);
  };
}
