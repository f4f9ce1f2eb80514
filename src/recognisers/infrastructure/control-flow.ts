/** Visits the events of a body in execution order. Static conditions are decided and static loops unrolled. */
import type { Block, Event, LoopRegion, Node, SwitchRegion } from '../../link/ir/index.ts';
import { absent, choose, isDefined, truthOf, type Abstract } from '../../link/values/index.ts';
import { constant, NOT_STATIC, textOf } from './heap.ts';
import type { Scope, State } from './state.ts';

/** How a block can end; 'next' is by reaching its end. A path that throws deploys nothing, so it is left out. */
type Endings = readonly ('next' | 'return' | 'break' | 'continue')[];

export class ControlFlow {
  /** Whether the current event depends on something that is not static. */
  conditional = false;
  readonly #state: State;
  readonly #visit: (scope: Scope, event: Event) => void;
  readonly #returned: Abstract[][] = [];

  constructor(state: State, visit: (scope: Scope, event: Event) => void) {
    this.#state = state;
    this.#visit = visit;
  }

  /** Visits a function's body and gives its result. */
  run(scope: Scope, body: Block): Abstract {
    const returned: Abstract[] = [];
    this.#returned.push(returned);
    if (this.#block(scope, body).includes('next')) returned.push(absent);
    this.#returned.pop();
    return choose(returned);
  }

  conditionalIf<T>(isConditional: boolean, work: () => T): T {
    const before = this.conditional;
    this.conditional ||= isConditional;
    const result = work();
    this.conditional = before;
    return result;
  }

  #block(scope: Scope, block: Block): Endings {
    const exits = new Set<Endings[number]>();
    for (const node of block) {
      const endings = this.conditionalIf(exits.size > 0, () => this.#node(scope, node));
      for (const ending of endings) if (ending !== 'next') exits.add(ending);
      if (!endings.includes('next')) return [...exits];
    }
    return [...exits, 'next'];
  }

  #oneOf(scope: Scope, blocks: readonly Block[]): Endings {
    return this.conditionalIf(blocks.length > 1, () => blocks.flatMap((block) => this.#block(scope, block)));
  }

  #node(scope: Scope, node: Node): Endings {
    this.#state.program.effort.step();
    switch (node.kind) {
      case 'branch': {
        const holds = (node.form === '??' || node.form === '?.' ? isDefined : truthOf)(this.#state.evaluate(scope, node.test));
        const isNegated = node.form === '||' || node.form === '??';
        return this.#oneOf(scope, holds === undefined ? [node.then, node.else] : [holds === isNegated ? node.else : node.then]);
      }
      case 'switch':
        return afterBreak(this.#oneOf(scope, this.#cases(scope, node)));
      case 'label':
        return afterBreak(this.#block(scope, node.body));
      case 'loop':
        return this.#loop(scope, node);
      case 'try':
        return this.#block(scope, [...node.block, ...(node.finally ?? [])]);
      case 'throw':
        return [];
      case 'return':
        this.#returned.at(-1)?.push(this.#state.evaluate(scope, node.value));
        return ['return'];
      case 'break':
      case 'continue':
        return [node.kind];
      default:
        this.#visit(scope, node);
        return ['next'];
    }
  }

  #cases(scope: Scope, { subject, cases }: SwitchRegion): readonly Block[] {
    const from = (index: number): Block => (index < 0 ? [] : cases.slice(index).flatMap(({ body }) => body));
    const wanted = textOf(this.#state.evaluate(scope, subject));
    const labels = cases.map(({ test }) => (test === undefined ? null : textOf(this.#state.evaluate(scope, test))));
    if (wanted !== undefined && !labels.includes(undefined)) return [from(labels.indexOf(labels.includes(wanted) ? wanted : null))];
    return [...cases.map((_, index) => from(index)), ...(labels.includes(null) ? [] : [[]])];
  }

  #loop(scope: Scope, loop: LoopRegion): Endings {
    this.#block(scope, loop.init);
    const { unit, frame, args } = scope;
    const exits = new Set<Endings[number]>();
    for (const value of this.#elements(scope, loop)) {
      const element = { of: loop.over, value };
      const iteration = this.#state.open({ unit, function: frame.function, frame }, { span: loop.span, args, element });
      const endings = this.conditionalIf(value === NOT_STATIC || exits.size > 0, () => this.#block(iteration, loop.body));
      for (const ending of endings) if (ending === 'return' || ending === 'break') exits.add(ending);
      if (value !== NOT_STATIC && !endings.includes('next') && !endings.includes('continue')) return afterBreak([...exits]);
    }
    return afterBreak([...exits, 'next']);
  }

  #elements(scope: Scope, { form, over }: LoopRegion): readonly Abstract[] {
    const { heap } = this.#state;
    const collection = this.#state.evaluate(scope, over);
    if (form !== 'for-in') return [...(heap.itemsOf(collection) ?? [NOT_STATIC])];
    const contents = heap.contentsOf(collection);
    return contents?.open === false ? [...contents.fields.keys()].map(constant) : [NOT_STATIC];
  }
}

function afterBreak(endings: Endings): Endings {
  return endings.map((ending) => (ending === 'break' ? 'next' : ending));
}
