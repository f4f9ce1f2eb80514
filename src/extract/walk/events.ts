import type { Block, CallEvent, Node, ValueId } from '../file-facts.ts';
import type { Unfinished } from './builders.ts';

/** The events of all blocks that are open, one after the other; each block takes its own off the end when it closes. */
export class Events {
  private readonly events: Node[] = [];
  private length = 0;
  /** Where a block was opened or closed last. */
  private opened = 0;

  push(event: Node): void {
    this.events[this.length++] = event;
  }

  /** Of the block at hand. */
  get last(): Node | undefined {
    return this.length === this.opened ? undefined : this.events[this.length - 1];
  }

  /** `const sent = send(); await sent;` is `await send()`, where nothing happens in between. */
  useAtOnce(value: ValueId, used: CallEvent['used']): void {
    const { last } = this;
    if (last?.kind === 'call' && last.result === value && last.used === 'kept') (last as Unfinished<CallEvent>).used = used;
  }

  /** Takes back the event, if it is the last. */
  drop(event: Node): void {
    if (this.last === event) this.length -= 1;
  }

  /** Starts a block; what is given back is for {@link close}. */
  open(): number {
    this.opened = this.length;
    return this.length;
  }

  /** Each block is one of its own, empty ones too: it is told from others by identity. */
  close(start: number): Block {
    const block = this.events.slice(start, this.length);
    this.length = this.opened = start;
    return block;
  }
}
