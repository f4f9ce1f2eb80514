/** Indexes over the facts of one file, built in one pass when the first is read. */
import { walk } from '../../extract/index.ts';
import type { CallEvent, CompareEvent, FileFacts, FunctionId, ObjectMember, Value, ValueId, WriteEvent } from '../../extract/file-facts.ts';
import { withoutCommentsIfSql } from '../sql/comments.ts';
import { append } from './group-by.ts';
import { withoutSqlComments } from './templates.ts';
import { exportedWordIn } from './word.ts';
import { membersAsWritten } from './written-members.ts';

export interface FileIndex {
  readonly objects: readonly ObjectLiteral[];
  /** What string literals say, and the written parts of templates. */
  readonly texts: readonly string[];
  /** `a - b`. */
  readonly differences: readonly Difference[];
  readonly comparisons: readonly { readonly event: CompareEvent; readonly function: FunctionId }[];
  /** Calls by the last word of their callee; '' where it has none. */
  readonly callsNamed: ReadonlyMap<string, readonly CallEvent[]>;
  /** Writes to members, by the id of the object value written to. */
  readonly memberWrites: ReadonlyMap<ValueId, readonly MemberWrite[]>;
  readonly callsOf: ReadonlyMap<FunctionId, readonly CallEvent[]>;
  readonly childrenOf: ReadonlyMap<FunctionId, readonly FunctionId[]>;
  /**
   * The last call that receives a function as an argument, `pool.transaction(async (tx) => …)`. A function can pass itself, so these
   * edges have cycles: follow them with `enclosingCallbackCalls`.
   */
  readonly passedTo: ReadonlyMap<FunctionId, { readonly call: CallEvent; readonly position: number }>;
}

type Difference = Extract<Value, { kind: 'binary' }>;

/** An object literal of the file, with its value id. */
export interface ObjectLiteral {
  readonly id: ValueId;
  readonly members: readonly ObjectMember[];
}

/** An assignment `object.property = …`, and the function that contains it. A computed property is a value id. */
export interface MemberWrite {
  readonly property: string | ValueId;
  readonly event: WriteEvent;
  readonly function: FunctionId;
}

export function indexFile(facts: FileFacts): FileIndex {
  const memberWrites = new Map<ValueId, MemberWrite[]>();
  const callsOf = new Map<FunctionId, CallEvent[]>();
  const childrenOf = new Map<FunctionId, FunctionId[]>();
  const passedTo = new Map<FunctionId, { call: CallEvent; position: number }>();
  const callsNamed = new Map<string, CallEvent[]>();
  const comparisons: FileIndex['comparisons'][number][] = [];
  for (const call of facts.calls) {
    append(callsNamed, exportedWordIn(facts, call.callee) ?? '', call);
    append(callsOf, call.function, call);
    call.arguments.forEach(({ value }, position) => {
      const argument = facts.values[value];
      if (argument?.kind === 'function') passedTo.set(argument.function, { call, position });
    });
  }
  for (const fn of facts.functions) {
    if (fn.parent !== undefined) append(childrenOf, fn.parent, fn.id);
    walk(fn.body, (node) => {
      if (node.kind === 'compare') comparisons.push({ event: node, function: fn.id });
      if (node.kind !== 'write' || node.target.kind !== 'member') return;
      append(memberWrites, node.target.object, { property: node.target.property, event: node, function: fn.id });
    });
  }
  return { comparisons, memberWrites, callsOf, callsNamed, childrenOf, passedTo, ...indexValues(facts) };
}

function indexValues({ values }: FileFacts): Pick<FileIndex, 'objects' | 'texts' | 'differences'> {
  const objects: ObjectLiteral[] = [];
  const texts: string[] = [];
  const differences: Difference[] = [];
  values.forEach((value, id) => {
    const { kind } = value;
    if (kind === 'object') objects.push({ id, members: membersAsWritten(value) });
    else if (kind === 'constant' && typeof value.value === 'string') texts.push(withoutCommentsIfSql(value.value));
    else if (kind === 'template') for (const text of withoutSqlComments(value).quasis) texts.push(text);
    else if (kind === 'binary' && value.operator === '-') differences.push(value);
  });
  return { objects, texts, differences };
}
