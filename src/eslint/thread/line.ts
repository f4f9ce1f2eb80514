import { MessageChannel, receiveMessageOnPort, type MessagePort } from 'node:worker_threads';

/** One end of a line, as it is handed to a thread. The cells count the messages that were sent each way. */
export interface LineEnd {
  readonly port: MessagePort;
  readonly sent: Int32Array;
  readonly arrived: Int32Array;
}

/** Both ends of a new line. */
export function openLine(): readonly [LineEnd, LineEnd] {
  const { port1, port2 } = new MessageChannel();
  const [there, back] = [cell(), cell()];
  return [{ port: port1, sent: there, arrived: back }, { port: port2, sent: back, arrived: there }];
}

function cell(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

/** Messages between two threads without an event loop: a rule of ESLint cannot await. */
export class Line<Out, In> {
  readonly #end: LineEnd;

  constructor(end: LineEnd) {
    this.#end = end;
  }

  /** Throws what cannot be cloned. */
  send(message: Out): void {
    const { port, sent } = this.#end;
    port.postMessage(message);
    Atomics.add(sent, 0, 1);
    Atomics.notify(sent, 0);
  }

  /** The next message; undefined where none comes within so many milliseconds. */
  receive(patience: number): In | undefined {
    const { port, arrived } = this.#end;
    for (;;) {
      const count = Atomics.load(arrived, 0);
      const received = receiveMessageOnPort(port);
      if (received !== undefined) return received.message as In;
      if (Atomics.wait(arrived, 0, count, patience) === 'timed-out') return undefined;
    }
  }
}
