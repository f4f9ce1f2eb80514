/** Symbolic values describe expressions using only the text of their file. */
import type { BindingId, CallId, ClassId, FunctionId, Span, ValueId } from './ids.ts';

/** A symbolic value. Ids refer to values of the same file. */
export type Value = { readonly span: Span } & (
  | { readonly kind: 'constant'; readonly value: string | number | boolean | null }
  | { readonly kind: 'undefined' }
  | { readonly kind: 'bigint'; readonly text: string }
  | { readonly kind: 'regexp'; readonly text: string }
  /** `quasis` has one element more than `parts`. */
  | { readonly kind: 'template'; readonly quasis: readonly string[]; readonly parts: readonly ValueId[] }
  /**
   * `members` includes the properties spread in from this file's literals and omits overridden ones, so read options from it. `written`
   * lists the members as they appear in the source, if that differs. Use it to follow spreads or to visit each member once.
   */
  | {
      readonly kind: 'object';
      readonly members: readonly ObjectMember[];
      readonly anchors: ObjectAnchors;
      readonly written?: readonly ObjectMember[];
    }
  | { readonly kind: 'array'; readonly elements: readonly ListElement[] }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: ValueId; readonly right: ValueId }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: ValueId }
  /** `a ?? b`, `a || b`, `a && b`: options are [a, b]. `t ? a : b`: options are [a, b] and `test` is t. */
  | {
      readonly kind: 'choice';
      readonly operator: '??' | '||' | '&&' | '?:';
      readonly test?: ValueId;
      readonly options: readonly [ValueId, ValueId];
    }
  /** The alternatives of a local variable at a join or loop head. `values` is never empty, and may be cyclic at a loop head. */
  | { readonly kind: 'merge'; readonly binding: BindingId; readonly values: readonly ValueId[] }
  /** `object.property`, or `object[property]`, where a computed `property` is a value id. */
  | { readonly kind: 'member'; readonly object: ValueId; readonly property: string | ValueId; readonly optional: boolean }
  /** The result of a call or `new` expression. */
  | { readonly kind: 'result'; readonly call: CallId }
  | { readonly kind: 'awaited'; readonly value: ValueId }
  | { readonly kind: 'function'; readonly function: FunctionId }
  | { readonly kind: 'class'; readonly class: ClassId }
  /** The argument as passed, before the parameter's default applies. */
  | { readonly kind: 'parameter'; readonly function: FunctionId; readonly index: number; readonly rest: boolean }
  /** A parameter or destructuring default: `value`, or `fallback` if `value` is undefined. */
  | { readonly kind: 'default'; readonly value: ValueId; readonly fallback: ValueId }
  /** The `...rest` of a destructuring: an object without the keys in `except`, or an array from index `except.length` on. */
  | { readonly kind: 'rest'; readonly of: ValueId; readonly except: readonly string[] }
  /** An imported binding; `name` is the exported name, 'default', or '*' for the namespace. A default import has a `local` name. */
  | { readonly kind: 'import'; readonly specifier: string; readonly name: string; readonly local?: string }
  /** `require('x')`, `await import('x')`, `import x = require('x')`: the module itself. */
  | { readonly kind: 'module'; readonly specifier: string }
  /** A name that no scope of the file binds: `fetch`, `process`, `Date`. */
  | { readonly kind: 'global'; readonly name: string }
  /** `class` is set inside a class member, including its nested arrow functions. `static` is true if `this` is the class itself. */
  | { readonly kind: 'this'; readonly class?: ClassId; readonly static?: boolean }
  | { readonly kind: 'super'; readonly class?: ClassId }
  /** The variable of a catch clause. */
  | { readonly kind: 'caught' }
  /** An element (`for…of`) or a key (`for…in`) of a collection. */
  | { readonly kind: 'element'; readonly of: ValueId; readonly key: boolean }
  /**
   * A binding with no single known value here, because it is reassigned and shared with a closure, or read before it is initialised. See
   * the binding's `writes`. Also used for the name of a local type.
   */
  | { readonly kind: 'variable'; readonly binding: BindingId }
  /** JSX, `yield`'s result, `new.target`, anything else. */
  | { readonly kind: 'unknown'; readonly what: string }
);

export type ObjectMember =
  | { readonly kind: 'property'; readonly key: string; readonly value: ValueId; readonly span: Span }
  | { readonly kind: 'computed'; readonly key: ValueId; readonly value: ValueId; readonly span: Span }
  | { readonly kind: 'spread'; readonly value: ValueId; readonly span: Span }
  /** Getter or setter. */
  | { readonly kind: 'accessor'; readonly key: string; readonly function: FunctionId; readonly span: Span };

/** The offsets at which a fix can insert a property. */
export interface ObjectAnchors {
  /** Just inside the opening brace. */
  readonly open: number;
  /** The end of the last member, or `open` if the object is empty. */
  readonly afterLast: number;
  /** True if the braces are on different lines. */
  readonly multiline: boolean;
}

export interface ArrayElement {
  readonly value: ValueId;
  readonly spread: boolean;
}
/** An element of an array literal. It needs a span because an identifier's value, and that value's span, is shared by all its reads. */
export interface ListElement extends ArrayElement {
  readonly span: Span;
}
