/** The contents of objects and lists at the current point of a trace. */
import { locate, membersAsWritten } from '../../link/ir/index.ts';
import { absent, isNullish, possibleValuesOf, unknown, type Abstract, type Program, type Ref } from '../../link/values/index.ts';
import type { LibraryReference, SourceLine } from './facts.ts';

export const NOT_STATIC = unknown('not static');

export interface Contents {
  readonly fields: Map<string, { readonly value: Abstract; readonly at?: SourceLine }>;
  /** It may have more fields. */
  open: boolean;
}

/** A value that only the heap can look into. The evaluator takes a namespace as truthy and compares it by identity. */
function handle(): Abstract {
  return { is: 'namespace', path: '' };
}

/** Values are keyed by identity, which the evaluator's memoisation keeps stable within a frame. */
export class Heap {
  readonly #program: Program;
  readonly #objects = new Map<Abstract, Contents>();
  readonly #lists = new Map<Abstract, Abstract[]>();
  readonly #references = new Map<Abstract, LibraryReference>();

  constructor(program: Program) {
    this.#program = program;
  }

  list(items: readonly Abstract[]): Abstract {
    const value = handle();
    this.#program.effort.step(items.length);
    this.#lists.set(value, [...items]);
    return value;
  }

  object(value: Abstract = handle()): Abstract {
    this.#objects.set(value, { fields: new Map(), open: false });
    return value;
  }

  /** A library's value, which may be falsy. */
  reference(to: LibraryReference): Abstract {
    return this.instance(to, { is: 'external', package: '', path: [], from: '' });
  }

  /** An instance of a library's class. */
  instance(to: LibraryReference, value: Abstract = handle()): Abstract {
    this.#references.set(value, to);
    return value;
  }

  referenceOf(value: Abstract): LibraryReference | undefined {
    const known = this.#references.get(value);
    if (known !== undefined || (value.is !== 'external' && value.is !== 'global')) return known;
    return { root: value.is === 'global' ? value.name : value.package, members: value.path.filter((name) => name !== 'default') };
  }

  /** `NOT_STATIC` among the items stands for any number of them. */
  itemsOf(value: Abstract): Abstract[] | undefined {
    if (value.is !== 'array' || this.#lists.has(value)) return this.#lists.get(value);
    // A list may spread itself: `props.names = [...(props.names ?? []), 'waf']`.
    this.#lists.set(value, [NOT_STATIC]);
    const literal = value.ref.unit.value(value.ref.id);
    const items = (literal?.kind === 'array' ? literal.elements : []).flatMap(({ value: id, spread }) => {
      const item = this.#program.evaluate({ ...value.ref, id });
      return spread ? (this.itemsOf(item) ?? [NOT_STATIC]) : [item];
    });
    this.#program.effort.step(items.length);
    this.#lists.set(value, items);
    return items;
  }

  contentsOf(value: Abstract): Contents | undefined {
    if (value.is !== 'object' || this.#objects.has(value)) return this.#objects.get(value);
    const contents: Contents = { fields: new Map(), open: false };
    this.#objects.set(value, contents);
    this.#fill(contents, value.ref);
    return contents;
  }

  #fill(contents: Contents, ref: Ref): void {
    const literal = ref.unit.value(ref.id);
    const evaluate = (id: number): Abstract => this.#program.evaluate({ ...ref, id });
    if (literal?.kind === 'rest') {
      this.spread(contents, evaluate(literal.of));
      for (const key of literal.except) contents.fields.set(key, { value: absent });
      if (!contents.open) for (const key of literal.except) contents.fields.delete(key);
    }
    for (const member of literal?.kind === 'object' ? membersAsWritten(literal) : []) {
      const value = member.kind === 'accessor' ? NOT_STATIC : evaluate(member.value);
      if (member.kind === 'spread') {
        this.spread(contents, value);
        continue;
      }
      const key = member.kind === 'computed' ? textOf(evaluate(member.key)) : member.key;
      if (key === undefined) contents.open = true;
      else contents.fields.set(key, { value, at: { path: ref.unit.path, line: locate(ref.unit, member.span).start.line } });
    }
  }

  /** `{ ...source }`. A field that the source may or may not replace is no longer static. */
  spread(target: Contents, source: Abstract): void {
    for (const option of possibleValuesOf(source).filter((one) => !isNullish(one) && one.is !== 'constant')) {
      const contents = this.contentsOf(option);
      if (contents?.open !== false) {
        target.open = true;
        for (const key of target.fields.keys()) target.fields.set(key, { value: NOT_STATIC });
      }
      for (const [key, field] of contents?.fields ?? []) target.fields.set(key, source === option ? field : { value: NOT_STATIC });
    }
  }
}

/** The text of a constant. */
export function textOf(value: Abstract | undefined): string | undefined {
  return value?.is === 'constant' ? String(value.value) : undefined;
}

/** A constant, or `NOT_STATIC` for undefined. */
export function constant(value: string | number | boolean | undefined): Abstract {
  return value === undefined ? NOT_STATIC : { is: 'constant', value };
}
