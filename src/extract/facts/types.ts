import type { ValueId } from './ids.ts';

/** A type annotation as far as it names things. */
export interface TypeFacts {
  /** The entity names that it refers to (constituents of a union, without null and undefined), as values. */
  readonly references: readonly ValueId[];
  /** Type arguments of the first reference. */
  readonly arguments: readonly TypeFacts[];
  /** Members of an inline type literal; `[]` stands for an index signature beside others. */
  readonly members: readonly { readonly name: string; readonly optional: boolean; readonly type?: TypeFacts }[];
  readonly array: boolean;
  /** Of a function type or a method: what it gives. */
  readonly returns?: TypeFacts;
  /** Of the same: what it takes. */
  readonly parameters?: readonly TypeFacts[];
  /** `Context['db']`. */
  readonly indexed?: { readonly object: TypeFacts; readonly name: string };
  /** `typeof orders`: the references are values. */
  readonly query?: true;
  /** Source text, cut at 80 characters. */
  readonly text: string;
}

/** `value as Type`, `value satisfies Type`. */
export interface AssertionFacts {
  readonly value: ValueId;
  readonly type: TypeFacts;
}
