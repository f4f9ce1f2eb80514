/** Assembles a statement from its fragments. The evaluator keeps the result, so all readers of SQL see the same text. */
import type { Value, ValueId } from '../../extract/file-facts.ts';
import { pushesTo, startsStatement, tagsOf } from '../ir/built-text.ts';
import { dominates } from '../ir/dominance.ts';
import { functionBody } from '../ir/enclosing.ts';
import { returnsOf } from '../ir/exits.ts';
import { callsOnReceiver } from '../ir/lookups.ts';
import { withoutSqlComments } from '../ir/templates.ts';
import { usesIn } from '../ir/uses.ts';
import { isSqlStatement } from '../sql/statement-start.ts';
import type { Abstract, AssembledSql, CallRef, Ref } from './abstract.ts';
import { projectCallees } from './callee.ts';
import { sharedConflictClause, type Pieces } from './conflict-clauses.ts';
import { frameOf } from './frames.ts';
import { truthOf } from './operators.ts';
import type { Program } from './program.ts';
import { reachingValues } from './reaching-values.ts';
import { refKeys } from './ref-keys.ts';

/** The most pieces of a fragment, and the most expressions that one statement may visit. Any more stay interpolated. */
const MAX_PIECES = 500;

/** The statement that an expression builds. For any other expression it is `folded`, the value without assembly. */
export function withAssembledSql(program: Program, ref: Ref, folded: Abstract): Abstract {
  if (folded.is === 'constant' || !startsStatement(ref.unit, ref.id) || isTaggedCall(ref)) return folded;
  const sql = asTemplate(new Assembly(program).read(ref, false));
  return isSqlStatement(sql.quasis.join(' ? ')) ? { is: 'template', ref, sql } : folded;
}

/** Such a call, or a variable that holds one, gives an object of its library. Only its template is text. */
function isTaggedCall({ unit, id }: Ref): boolean {
  const value = unit.value(id);
  const ids = value?.kind === 'merge' ? (unit.binding(value.binding)?.writes ?? []).map((write) => write.value) : [id];
  return ids.some((one) => unit.callOf(one)?.tagged === true);
}

/** The text and interpolations of a template or an assembled statement, without SQL comments. */
export function templateOf(value: Abstract): AssembledSql | undefined {
  if (value.is !== 'template') return undefined;
  const written = value.ref.unit.value(value.ref.id);
  if (value.sql !== undefined || written?.kind !== 'template') return value.sql;
  const { quasis, parts } = withoutSqlComments(written);
  return { quasis, parts: parts.map((id) => ({ ...value.ref, id })) };
}

function asTemplate(pieces: Pieces): AssembledSql {
  const texts = [''];
  for (const piece of pieces) texts.push(typeof piece === 'string' ? (texts.pop() ?? '') + piece : '');
  const refs = pieces.filter((piece) => typeof piece !== 'string');
  const { quasis, parts } = withoutSqlComments({ kind: 'template', span: [0, 0], quasis: texts, parts: [...refs.keys()] });
  return { quasis, parts: parts.flatMap((index) => refs[index] ?? []) };
}

/** What all alternatives begin with, followed by their conflict clause or by `whole` for the rest. */
function sharedStart(whole: Ref, alternatives: readonly Pieces[]): Pieces {
  const [longest = [whole]] = alternatives.toSorted((a, b) => b.length - a.length);
  const end = longest.findIndex((piece, at) => alternatives.some((other) => other[at] !== piece));
  if (end < 0) return longest;
  const clause = sharedConflictClause(alternatives.map((pieces) => pieces.slice(end)));
  if (clause !== undefined) return [...longest.slice(0, end), ...clause];
  return end === 0 ? [whole] : [...longest.slice(0, end), ' ', whole];
}

/** `isBound` says that an expression stands in a tagged template, where a string is a bound value and no SQL. */
class Assembly {
  private readonly program: Program;
  private readonly known = new Map<string, Pieces>();
  private readonly refKey = refKeys();

  constructor(program: Program) {
    this.program = program;
  }

  read(ref: Ref, isBound: boolean): Pieces {
    const key = this.keyOf(ref, isBound);
    const known = this.known.get(key);
    const value = ref.unit.value(ref.id);
    if (known !== undefined || value === undefined || this.known.size > MAX_PIECES) return known ?? [ref];
    this.known.set(key, [ref]);
    const found = (isBound ? undefined : this.text(ref, value)) ?? this.indirect(ref, value, isBound) ?? this.resolved(ref, isBound);
    const pieces = found.length <= MAX_PIECES && found.some((piece) => typeof piece === 'string') ? found : [ref];
    this.known.set(key, pieces);
    return pieces;
  }

  private keyOf(ref: Ref, isBound: boolean): string {
    return `${this.refKey(ref)} ${String(isBound)}`;
  }

  private text(ref: Ref, value: Value): Pieces | undefined {
    if (value.kind === 'binary' && value.operator === '+')
      return [value.left, value.right].flatMap((id) => this.read({ ...ref, id }, false));
    if (value.kind !== 'template') return undefined;
    const [tag] = tagsOf(ref.unit, ref.id);
    const pieces = value.quasis.flatMap((quasi, at) => {
      const id = value.parts[at];
      return id === undefined ? [quasi] : [quasi, ...this.read({ ...ref, id }, tag !== undefined)];
    });
    const grows = callsOnReceiver(ref.unit, tag?.result ?? -1).some((call) => ref.unit.methodName(call) === 'append');
    return grows ? [...pieces, ' ', ref] : pieces;
  }

  private indirect(ref: Ref, value: Value, isBound: boolean): Pieces | undefined {
    const oneOf = (ids: readonly ValueId[]): Pieces =>
      sharedStart(
        ref,
        ids.map((id) => this.read({ ...ref, id }, isBound)),
      );
    if (value.kind === 'merge') {
      const reaching = reachingValues(this.program, ref, value);
      // A loop's body sees the text from before the loop, and whatever earlier iterations added.
      this.known.set(this.keyOf(ref, isBound), [...oneOf(reaching.filter((id) => id < ref.id)), ref]);
      return oneOf(reaching);
    }
    if (value.kind === 'choice' && value.test !== undefined) {
      const truth = truthOf(this.program.evaluate({ ...ref, id: value.test }));
      return oneOf(truth === undefined ? value.options : [value.options[truth ? 0 : 1]]);
    }
    const passed = value.kind === 'parameter' ? frameOf(ref.frame, ref.unit, value.function)?.arguments[value.index] : undefined;
    if (passed?.spread === false) return this.read(passed.ref, isBound);
    const call = ref.unit.callOf(ref.id);
    return call && this.result(ref, { unit: ref.unit, call, frame: ref.frame }, isBound);
  }

  private resolved(ref: Ref, isBound: boolean): Pieces {
    if (isBound && ref.unit.value(ref.id)?.kind !== 'import') return [ref];
    const value = this.program.evaluate(ref);
    if (isBound) {
      const made = value.is === 'unknown' ? value.made : value.is === 'library' ? value.creation : undefined;
      return made?.call.tagged === true ? this.read({ unit: made.unit, id: made.call.result, frame: made.frame }, true) : [ref];
    }
    if (value.is === 'template' || value.is === 'computed') return this.read(value.ref, false);
    return value.is === 'constant' && typeof value.value === 'string' ? [value.value] : [ref];
  }

  private result(ref: Ref, site: CallRef, isBound: boolean): Pieces | undefined {
    const { unit, call } = site;
    const [first, second] = call.arguments.map(({ value: id }) => ({ ...ref, id }));
    const method = unit.methodName(call);
    if (call.tagged || method === 'raw' || method === 'unsafe') return first && this.read(first, false);
    if (method === 'join') {
      if (isBound) return first && second && this.joined(site, first, this.read(second, false), true);
      return this.joined(site, { ...ref, id: unit.receiverId(call) ?? -1 }, first ? this.read(first, false) : [','], false);
    }
    const returned = projectCallees(this.program, site).flatMap((fn) => {
      const frame = this.program.frame(fn, site);
      return returnsOf(functionBody(fn.unit, fn.function)).map(({ value: id }) =>
        id === undefined || frame === undefined ? [ref] : this.read({ unit: fn.unit, id, frame }, isBound),
      );
    });
    return returned.length === 0 ? undefined : sharedStart(ref, returned);
  }

  private joined(site: CallRef, given: Ref, separator: Pieces, isBound: boolean): Pieces {
    const list = this.program.evaluate(given);
    const literal = list.is === 'array' ? list.ref.unit.value(list.ref.id) : undefined;
    if (list.is !== 'array' || literal?.kind !== 'array' || mayChangeUnseen(list.ref, site)) return [given];
    const { ref } = list;
    const pushed = pushesTo(ref.unit, ref.id).flatMap((push) =>
      ref.unit === site.unit && dominates(ref.unit, push, site.call) ? [...push.arguments] : [undefined],
    );
    return [...literal.elements, ...pushed].flatMap((element, at) => [
      ...(at > 0 ? separator : []),
      ...(element?.spread === false ? this.read({ ...ref, id: element.value }, isBound) : [given]),
    ]);
  }
}

/** Whether the list is passed on, or may be changed by anything but `push`. */
function mayChangeUnseen({ unit, id }: Ref, join: CallRef): boolean {
  return (
    unit.index.memberWrites.has(id) ||
    (usesIn(unit).get(id) ?? []).some((use) => {
      if (use.as === 'object') return !['push', 'join', 'length', 'map'].includes(String(use.property));
      return use.as === 'argument' ? use.call !== join.call : use.as !== 'spread';
    })
  );
}
