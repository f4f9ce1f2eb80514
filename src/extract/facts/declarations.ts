/** The facts about a file's declarations: functions, classes, bindings and interfaces. */
import type { Block } from './body.ts';
import type { ClassId, FunctionId, Span, ValueId } from './ids.ts';
import type { TypeFacts } from './types.ts';

export interface FunctionFacts {
  readonly id: FunctionId;
  /** The declared name, or else the name of the variable, property or field that the function is assigned to. */
  readonly name?: string;
  readonly kind: 'module' | 'function' | 'arrow' | 'method' | 'getter' | 'setter' | 'constructor' | 'static-block' | 'field';
  readonly async: boolean;
  readonly generator: boolean;
  /** The enclosing function. Absent for the module body. */
  readonly parent?: FunctionId;
  readonly class?: ClassId;
  readonly static?: boolean;
  readonly parameters: readonly ParameterFacts[];
  readonly returnType?: TypeFacts;
  readonly decorators: readonly ValueId[];
  readonly body: Block;
  /** The text of the comments that explain a short anonymous or local callback: see `remarks.ts`. */
  readonly remark?: string;
  readonly span: Span;
  /** The span of the name, or of the first token if the function is anonymous. */
  readonly nameSpan: Span;
  /** The function as a value, of kind 'function'. */
  readonly value: ValueId;
}

export interface ParameterFacts {
  /** Absent for a destructuring pattern. */
  readonly name?: string;
  readonly type?: TypeFacts;
  readonly optional: boolean;
  readonly rest: boolean;
  /** The default value. */
  readonly initialiser?: ValueId;
  /** The argument as a value, of kind 'parameter'. */
  readonly value: ValueId;
  /** True for a TypeScript parameter property, which also declares a field of the class. */
  readonly field: boolean;
  readonly decorators: readonly ValueId[];
}

export interface ClassFacts {
  readonly id: ClassId;
  readonly name?: string;
  readonly extends?: ValueId;
  /** Absent if the class has no type parameters. */
  readonly typeParameters?: readonly string[];
  readonly extendsArguments: readonly TypeFacts[];
  readonly implements: readonly TypeFacts[];
  readonly abstract: boolean;
  readonly fields: readonly FieldFacts[];
  readonly methods: readonly MethodFacts[];
  readonly constructor_?: FunctionId;
  readonly decorators: readonly ValueId[];
  readonly span: Span;
  readonly nameSpan: Span;
  /** The class as a value, of kind 'class'. */
  readonly value: ValueId;
}

export interface FieldFacts {
  readonly name: string;
  readonly static: boolean;
  readonly type?: TypeFacts;
  readonly initialiser?: ValueId;
  /** For a parameter property, the index of the constructor parameter. */
  readonly parameter?: number;
  readonly decorators: readonly ValueId[];
  /** The values that the class's members assign with `this.name = …`. */
  readonly writes: readonly { readonly value: ValueId; readonly function: FunctionId; readonly span: Span }[];
  readonly span: Span;
}

export interface MethodFacts {
  readonly name: string;
  readonly function: FunctionId;
  readonly static: boolean;
  readonly kind: 'method' | 'getter' | 'setter';
}

export interface BindingFacts {
  readonly name: string;
  readonly kind: 'const' | 'let' | 'var' | 'function' | 'class' | 'import' | 'parameter' | 'catch' | 'enum' | 'namespace' | 'type';
  /** The function that declares the binding. */
  readonly function: FunctionId;
  readonly type?: TypeFacts;
  /** Every value written to the binding, including its initialiser, in source order. */
  readonly writes: readonly { readonly value: ValueId; readonly function: FunctionId; readonly span: Span }[];
  /** True if a nested function reads or writes the binding. */
  readonly captured: boolean;
  /** Set for `using` ('sync') and `await using` ('async'), whose value is disposed of at the end of the block. */
  readonly using?: 'sync' | 'async';
}

export interface InterfaceFacts {
  readonly name: string;
  readonly extends: readonly TypeFacts[];
  readonly members: readonly { readonly name: string; readonly optional: boolean; readonly type?: TypeFacts }[];
}
