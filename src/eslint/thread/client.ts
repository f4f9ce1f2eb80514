import { Worker } from 'node:worker_threads';
import type { Question, Report } from '../question.ts';
import { Line, openLine } from './line.ts';
import { END, subjectOf, type Answer, type Reply, type Request } from './messages.ts';

/** Milliseconds of silence after which the thread counts as dead: one that runs out of memory cannot say so. */
const PATIENCE = 30_000;
/** Milliseconds that the thread gets to leave behind the code that it compiled. */
const FAREWELL = 500;
/** Megabytes for new objects: in fewer, syntax trees are copied about before they die. */
const YOUNG = 192;

/** The linter's side of the thread. Once the thread has failed it gives no answers, and the linter's own thread meets the same error. */
export class Client {
  readonly #line: Line<Request, Reply>;
  readonly #worker: Worker;
  readonly #ahead = new Map<string, Answer>();
  #hasEnded = false;

  constructor(program: URL) {
    const [own, other] = openLine();
    this.#line = new Line(own);
    this.#worker = new Worker(program, { workerData: other, transferList: [other.port], resourceLimits: { maxYoungGenerationSizeMb: YOUNG } });
    this.#worker.on('error', () => undefined).unref();
  }

  /** Undefined: the thread has ended. */
  ask(question: Question): readonly Report[] | undefined {
    if (this.#hasEnded) return undefined;
    const reports = this.#answer(question);
    if (reports === undefined) this.#stop();
    return reports;
  }

  end(): void {
    if (this.#hasEnded) return;
    this.#line.send(END);
    this.#listen(FAREWELL);
    this.#stop();
  }

  #answer(question: Question): readonly Report[] | undefined {
    const subject = plainSubjectOf(question);
    if (subject === undefined || this.#listen(0) === END) return undefined;
    const ready = this.#ahead.get(subject.key);
    this.#ahead.delete(subject.key);
    if (ready?.to.text === subject.text) {
      this.#line.send({ at: question.file.path });
      return ready.reports;
    }
    this.#line.send({ question });
    const reply = this.#listen(PATIENCE);
    return reply === END ? undefined : reply?.reports;
  }

  /** The next reply that was not made ahead; those that were are put by. */
  #listen(patience: number): Reply | undefined {
    for (;;) {
      const reply = this.#line.receive(patience);
      if (reply === undefined || reply === END || reply.isAsked) return reply;
      this.#ahead.set(reply.to.key, reply);
    }
  }

  #stop(): void {
    this.#hasEnded = true;
    void this.#worker.terminate();
  }
}

/** Undefined: the configuration holds what is no data. */
function plainSubjectOf(question: Question): ReturnType<typeof subjectOf> | undefined {
  try {
    structuredClone(question.setup.over);
    return subjectOf(question);
  } catch {
    return undefined;
  }
}
