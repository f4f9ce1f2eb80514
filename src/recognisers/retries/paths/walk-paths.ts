/** Enumerates the control-flow paths through a block. Branches and calls that may throw fork a path, and equal paths are merged. */
import { append, groupBy, truthThatEntersThen } from '../../../link/ir/index.ts';
import type {
  Block,
  BranchRegion,
  CallEvent,
  CallId,
  LoopRegion,
  Node,
  SwitchRegion,
  TryRegion,
  ValueId,
  WriteEvent,
} from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { awaitOperandsIn } from '../conditions/expressions.ts';
import { mergePaths, type Failure, type Path } from '../conditions/path.ts';

/** An 'attempt' may throw, and a 'wait' is a delay. 'swallows' is an attempt whose rejection a `.catch()` discards. */
export type AwaitKind = 'attempt' | 'wait' | 'attempt-or-wait' | 'swallows' | 'nothing';
/** A call of kind 'throws' always throws, and one of kind 'exits' ends the path. */
export type CallKind = 'attempt' | 'wait' | 'throws' | 'exits' | 'nothing';

/** The walker knows only control flow. These callbacks classify the expressions that it meets. */
export interface PathSemantics {
  readonly classifyAwait: (value: ValueId) => AwaitKind;
  readonly classifyCall: (call: CallEvent) => CallKind;
  /** Whether an awaited value may contain a delay of unknown length. */
  readonly mayDelay: (value: ValueId) => boolean;
  readonly awaitsEvent: (value: ValueId) => boolean;
  readonly callsRemote: (value: ValueId) => boolean;
  /** Whether the call may put a failed item back, as `queue.unshift(item)` does. */
  readonly refillsList: (call: CallEvent) => boolean;
  /** The `.catch()` call of an awaited value of kind 'swallows'. */
  readonly swallowingCall: (value: ValueId) => CallEvent | undefined;
  /** The path after `test` has evaluated to `truth`, or undefined if that is impossible. */
  readonly assume: (path: Path, test: ValueId, truth: boolean) => Path | undefined;
  /** The path on entering a case of a switch. `label` is undefined for `default`. */
  readonly enterCase: (path: Path, subject: ValueId, label: ValueId | undefined) => Path;
  /** The path after an assignment. */
  readonly applyWrite: (path: Path, write: WriteEvent) => Path;
  /** Whether the test skips a delay only in a special case, as in `if (attempt > 0) await sleep(ms)`. The other arm is then ignored. */
  readonly isDelayGuard: (test: ValueId, delays: readonly ValueId[]) => boolean;
}

type Paths = readonly Path[];
interface Jump {
  readonly kind: 'break' | 'continue';
  readonly label: string | undefined;
  readonly path: Path;
}

/** The label of a plain `break` or `continue`. */
const NO_LABEL = undefined;

function withDelay(path: Path, value: ValueId): Path {
  return path.waits.includes(value) ? path : { ...path, waits: [...path.waits, value] };
}

function samePaths(before: Paths, after: Paths): boolean {
  return before === after || (before.length === after.length && before.every((path, index) => path === after[index]));
}

function differOnlyInTests(a: Path, b: Path): boolean {
  const waitAlike = a.waits === b.waits && a.possibleWaits === b.possibleWaits;
  return waitAlike && a.failure === b.failure && a.repaired === b.repaired && a.flags === b.flags;
}

export class PathWalker {
  readonly returns: { readonly path: Path; readonly value: ValueId | undefined }[] = [];
  /** Paths that leave with an uncaught exception or rejection. */
  readonly throws = new Set<Path>();
  /** Paths that lead to each call. */
  readonly pathsToCall = new Map<CallId, Path[]>();
  /** Paths that ended in a `break` or `continue` whose target has not been reached yet. */
  jumps: Jump[] = [];
  private readonly semantics: PathSemantics;
  /** For each enclosing `try`, the paths that an exception sends to its catch or finally clause. */
  private readonly catchStack: Set<Path>[] = [];
  private finallyDepth = 0;

  constructor(semantics: PathSemantics) {
    this.semantics = semantics;
  }

  /** Returns the paths that reach the end of the block. The others are collected in the fields above. */
  block(block: Block, entry: Paths): Paths {
    let paths = mergePaths(entry);
    for (const node of block) {
      if (paths.length === 0) return paths;
      const after = this.walkNode(node, paths);
      if (!samePaths(paths, after)) paths = mergePaths(after);
    }
    return paths;
  }

  private walkNode(node: Node, paths: Paths): Paths {
    switch (node.kind) {
      case 'call':
        return this.walkCall(node, paths);
      case 'await':
        return this.walkAwait(node.value, paths);
      case 'yield':
        return node.value === undefined ? paths : this.walkAwait(node.value, paths);
      case 'throw':
        return this.endByThrowing(paths);
      case 'return':
        for (const path of paths) this.returns.push({ path, value: node.value });
        return [];
      case 'break':
      case 'continue':
        for (const path of paths) this.jumps.push({ kind: node.kind, label: node.label, path });
        return [];
      case 'write':
        return paths.map((path) => this.semantics.applyWrite(path, node));
      case 'compare':
        return paths;
      case 'branch':
        return this.walkBranch(node, paths);
      case 'switch':
        return this.withOwnJumps(() => this.walkSwitch(node, paths));
      case 'loop':
        return this.collapseSleepLoop(
          node,
          this.withOwnJumps(() => this.walkLoop(node, paths)),
        );
      case 'try':
        return this.walkTry(node, paths);
      case 'label':
        return [...this.block(node.body, paths), ...this.takeJumps('break', [node.label])];
    }
  }

  /** Hides earlier jumps while a loop or switch is walked, so that it takes only its own `break` and `continue`. */
  private withOwnJumps(walkRegion: () => Paths): Paths {
    const before = this.jumps;
    this.jumps = [];
    const completed = walkRegion();
    this.jumps = [...before, ...this.jumps];
    return completed;
  }

  private walkCall(call: CallEvent, paths: Paths): Paths {
    for (const path of paths) append(this.pathsToCall, call.id, path);
    const kind = this.semantics.classifyCall(call);
    if (kind === 'exits') return [];
    if (kind === 'throws') return this.endByThrowing(paths);
    if (kind === 'attempt') this.mayThrow(paths);
    return kind === 'wait' ? paths.map((path) => withDelay(path, call.result)) : paths;
  }

  private walkAwait(value: ValueId, paths: Paths): Paths {
    const kind = this.semantics.classifyAwait(value);
    if (kind === 'wait') return paths.map((path) => withDelay(path, value));
    if (kind === 'attempt-or-wait') return this.attemptOrWait(value, paths);
    if (kind === 'nothing') return paths;
    if (kind === 'swallows') return this.forkOnRejection(value, paths);
    this.mayThrow(this.withEventDelay(value, paths));
    return paths.map((path) => (path.failure === undefined ? path : this.awaitAfterFailure(path, value)));
  }

  private awaitAfterFailure(path: Path, value: ValueId): Path {
    const possibleDelays = this.semantics.mayDelay(value) ? [...path.possibleWaits, value] : path.possibleWaits;
    return { ...path, possibleWaits: possibleDelays, repaired: path.repaired || this.semantics.callsRemote(value) };
  }

  /** A call that contains both a request and a timer may always throw. After a failure, it also counts as the delay. */
  private attemptOrWait(value: ValueId, paths: Paths): Paths {
    this.mayThrow(paths);
    return paths.map((path) => (path.failure === undefined ? path : withDelay(path, value)));
  }

  private forkOnRejection(value: ValueId, paths: Paths): Paths {
    const call = this.semantics.swallowingCall(value);
    if (call === undefined) return paths;
    const resolved = this.withEventDelay(value, paths);
    return [...resolved, ...resolved.map((path) => this.afterHandledFailure(path, { by: 'rejected', call }))];
  }

  /** A clean-up whose failure is handled inside `finally` is not a failed attempt. */
  private afterHandledFailure(path: Path, failure: Failure): Path {
    return this.finallyDepth > 0 ? path : { ...path, failure: path.failure ?? failure };
  }

  /** After a failure, waiting for an event counts as a possible delay even if the wait is rejected. */
  private withEventDelay(value: ValueId, paths: Paths): Paths {
    return paths.map((path): Path =>
      path.failure !== undefined && this.semantics.awaitsEvent(value) ? { ...path, possibleWaits: [...path.possibleWaits, value] } : path,
    );
  }

  private mayThrow(paths: Paths): void {
    const failing = this.catchStack.at(-1) ?? this.throws;
    for (const path of paths) failing.add(path);
  }

  private endByThrowing(paths: Paths): Paths {
    this.mayThrow(paths);
    return [];
  }

  private walkBranch(region: BranchRegion, paths: Paths): Paths {
    // The right operand of `a || b` or `a ?? b` is a `then` block that runs when the test is false.
    const runsIf = truthThatEntersThen(region);
    const then = this.block(region.then, this.assumeAll(paths, region.test, runsIf));
    const otherwise = this.block(region.else, this.assumeAll(paths, region.test, !runsIf));
    if (then.length === 0 || otherwise.length === 0) return [...then, ...otherwise];
    if (this.forksInVain(region, paths, [...then, ...otherwise])) return paths;
    const delaysBefore = Math.max(0, ...paths.map((path) => path.waits.length));
    const delayingArms = [then, otherwise].filter((arm) => arm.every((path) => path.waits.length > delaysBefore));
    const delayed = delayingArms.flat();
    const delays = delayed.flatMap((path) => path.waits);
    // In `if (attempt > 0) await sleep(ms)`, the arm without the delay is not a retry that fails to wait.
    const onlyGuardsDelay = delayingArms.length === 1 && this.semantics.isDelayGuard(region.test, delays);
    return onlyGuardsDelay ? delayed : [...then, ...otherwise];
  }

  /**
   * Whether an `if` such as `if (verbose) log(error)` doubles many paths and changes nothing on them. A few paths keep its test, which
   * may hint at the purpose of the retry. The test of `a && b()` always stays, since it is part of a condition that may be a bound.
   */
  private forksInVain(region: BranchRegion, before: Paths, after: Paths): boolean {
    if (region.form !== 'if' || after.length <= limits.retryPaths.pathsAroundCalls) return false;
    return this.onlyMakesCalls(region) && after.every((path) => before.some((earlier) => differOnlyInTests(path, earlier)));
  }

  private onlyMakesCalls(region: BranchRegion): boolean {
    return [...region.then, ...region.else].every((node) => {
      if (node.kind === 'call') return this.semantics.classifyCall(node) === 'nothing' && !this.semantics.refillsList(node);
      return node.kind === 'compare' || (node.kind === 'branch' && this.onlyMakesCalls(node));
    });
  }

  private assumeAll(paths: Paths, test: ValueId, truth: boolean): Paths {
    return paths.map((path) => this.semantics.assume(path, test, truth)).filter((path) => path !== undefined);
  }

  private walkSwitch(region: SwitchRegion, paths: Paths): Paths {
    let fallingThrough: Paths = [];
    for (const { test, body } of region.cases) {
      const matched = paths.map((path) => this.semantics.enterCase(path, region.subject, test));
      fallingThrough = this.block(body, [...matched, ...fallingThrough]);
    }
    const skipped = region.cases.some(({ test }) => test === undefined) ? [] : paths;
    return [...fallingThrough, ...skipped, ...this.takeJumps('break', [NO_LABEL])];
  }

  /** An inner loop is approximated by zero iterations or one. */
  private walkLoop(region: LoopRegion, paths: Paths): Paths {
    const entered = this.block(region.head, this.block(region.init, paths));
    if (region.form === 'for-await') this.mayThrow(entered);
    const labels = [NO_LABEL, region.label];
    const afterBody = this.block(region.body, entered);
    const iterated = this.block(region.update, [...afterBody, ...this.takeJumps('continue', labels)]);
    const breaks = this.takeJumps('break', labels);
    const hasCondition = region.test !== undefined || region.over !== undefined;
    const skipped = region.form === 'do' ? [] : entered;
    return hasCondition ? [...skipped, ...iterated, ...breaks] : breaks;
  }

  /** Treats `for (let i = 0; i < seconds; i++) await sleep(1000)` as one delay of unknown length. */
  private collapseSleepLoop(region: LoopRegion, paths: Paths): Paths {
    if (region.test === undefined || paths.every(({ waits }) => waits.length === 0)) return paths;
    const sleeps = awaitOperandsIn([region]);
    if (sleeps.length === 0 || sleeps.some((id) => this.semantics.classifyAwait(id) !== 'wait')) return paths;
    return paths.map((path): Path => ({
      ...path,
      waits: path.waits.filter((id) => !sleeps.includes(id)),
      possibleWaits: [...new Set([...path.possibleWaits, ...sleeps])],
    }));
  }

  private walkTry(region: TryRegion, paths: Paths): Paths {
    const before = this.jumps;
    this.jumps = [];
    const returnsBefore = this.returns.length;
    const thrown = new Set<Path>();
    if (region.finally !== undefined) this.catchStack.push(thrown);
    const completed = region.catch === undefined ? this.block(region.block, paths) : this.walkTryCatch(region, region.catch.body, paths);
    const inner = this.jumps;
    this.jumps = before;
    if (region.finally === undefined) {
      this.jumps.push(...inner);
      return completed;
    }
    this.catchStack.pop();
    this.finallyDepth += 1;
    this.runFinallyForJumps(region.finally, inner);
    this.runFinallyForReturns(region.finally, returnsBefore);
    const exceptions = [...thrown].map((path) => ({ path }));
    this.mayThrow(this.runFinally(region.finally, exceptions, 1));
    const after = this.block(region.finally, completed);
    this.finallyDepth -= 1;
    return after;
  }

  private walkTryCatch(region: TryRegion, handler: Block, paths: Paths): Paths {
    const failing = new Set<Path>();
    this.catchStack.push(failing);
    const completed = this.block(region.block, paths);
    this.catchStack.pop();
    const caught = mergePaths([...failing]).map((path) => this.afterHandledFailure(path, { by: 'catch', region }));
    return [...completed, ...this.block(handler, caught)];
  }

  private runFinallyForReturns(block: Block, firstReturnIndex: number): void {
    const groups = groupBy(this.returns.splice(firstReturnIndex), ({ value }) => value);
    for (const [value, returns] of groups)
      for (const path of this.runFinally(block, returns, groups.size)) this.returns.push({ path, value });
  }

  private runFinallyForJumps(block: Block, jumps: readonly Jump[]): void {
    const groups = groupBy(jumps, ({ kind, label }) => `${kind} ${label ?? ''}`);
    for (const group of groups.values())
      for (const path of this.runFinally(block, group, groups.size)) this.jumps.push({ ...group[0], path });
  }

  private runFinally(block: Block, exits: readonly { readonly path: Path }[], exitCount: number): Paths {
    const paths = exits.map(({ path }) => path);
    const isTruncated = exitCount > limits.retryPaths.finallyExits || this.finallyDepth > limits.retryPaths.finallyDepth;
    return isTruncated ? paths.map((path) => ({ ...path, truncated: 'waits' })) : this.block(block, paths);
  }

  /** Removes the pending jumps of this kind that have one of these labels, and returns their paths. */
  takeJumps(kind: Jump['kind'], labels: readonly (string | undefined)[]): Paths {
    const endsHere = (jump: Jump): boolean => jump.kind === kind && labels.includes(jump.label);
    const taken = this.jumps.filter(endsHere);
    this.jumps = this.jumps.filter((jump) => !endsHere(jump));
    return taken.map(({ path }) => path);
  }
}
