import type { Block, Node } from '../file-facts.ts';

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
