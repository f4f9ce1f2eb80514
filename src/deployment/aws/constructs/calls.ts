// The trace of a CDK or SST program, with one spelling for each construct and its options as trees.
import type { LibraryCall, LibraryReference, StaticValue } from '../../../recognisers/index.ts';
import type { Location } from '../../deployment.ts';
import { Tree, UNRESOLVED } from '../../tree.ts';

/** A construction, or a call of a function or method of a library. */
export interface Call extends Pick<LibraryCall, 'form' | 'conditional'> {
  /** The `reference` of its result and of the result's attributes. */
  readonly id: string;
  readonly at: Location;
  /** `sqs.Queue` (CDK), `sst.Queue` (SST 1 and 2), `sst.aws.Queue` (SST 3); a method adds its name: `sst.Queue.addConsumer`. */
  readonly type: string;
  readonly method: string;
  readonly receiver: Call | undefined;
  /** The members between the receiver and the method. */
  readonly members: readonly string[];
  /** It belongs to neither CDK nor SST. */
  readonly isForeign: boolean;
  /** A list. */
  readonly args: Tree;
  /** For a construct: its parent, id and options. */
  readonly scope: Call | undefined;
  readonly name: string;
  /** Its id is computed, so `name` is only that of its class. */
  readonly isUnnamed: boolean;
  readonly props: Tree;
}

const NOT_STATIC = 'computed at deployment';
const SECONDS = new Map([
  ['milli', 0.001],
  ['second', 1],
  ['minute', 60],
  ['hour', 3600],
  ['day', 86_400],
]);
const OWN_PACKAGE = /^(?:aws-cdk-lib|monocdk|constructs|sst|@aws-cdk\/.+|@serverless-stack\/resources)$/;

/** The calls of one application. */
export class Calls {
  readonly all: Call[] = [];
  readonly #byId = new Map<string | undefined, Call>();

  constructor(path: string, trace: readonly LibraryCall[]) {
    for (const { at, form, callee, conditional, arguments: given } of trace) {
      const receiver = typeof callee.root === 'number' ? this.all[callee.root] : undefined;
      const method = callee.members.at(-1) ?? '';
      const type = receiver ? `${receiver.type}.${method}` : typeOf(callee);
      const args = Tree.of(
        at,
        given.map((value) => this.#tree(value)),
      );
      const idPosition = type.startsWith('sst.aws.') ? 0 : 1;
      const ownName = label(args.get(idPosition));
      const call: Call = {
        id: `${path}#${this.all.length}`,
        at,
        form,
        conditional,
        type,
        method,
        receiver,
        args,
        members: callee.members.slice(0, -1),
        isForeign: receiver?.isForeign ?? !OWN_PACKAGE.test(String(callee.root)),
        scope: this.of(args.get(0)),
        name: ownName ?? method,
        isUnnamed: ownName === undefined,
        props: args.get(idPosition + 1),
      };
      this.all.push(call);
      this.#byId.set(call.id, call);
    }
  }

  /** The call that a value, or the object that it is an attribute of, comes from. */
  of(value: Tree): Call | undefined {
    return this.#byId.get(value.content.reference);
  }

  #tree(value: StaticValue): Tree {
    const { at } = value;
    switch (value.kind) {
      case 'absent':
        return new Tree(at);
      case 'unknown':
        return Tree.unknown(at, NOT_STATIC);
      case 'constant':
        return Tree.of(at, value.value);
      case 'list':
        return Tree.of(
          at,
          value.items.map((item) => this.#tree(item)),
        );
      case 'text':
        return Tree.of(at, value.items.map((item) => this.#tree(item).partialText).join(''));
      case 'object':
        return Tree.map(
          at,
          [...value.fields].map(([key, field]) => [key, this.#tree(field)]),
          value.open ? NOT_STATIC : undefined,
        );
      case 'reference': {
        const call = typeof value.to.root === 'number' ? this.all[value.to.root] : undefined;
        // A class or constant of a library, such as `lambda.Runtime.NODEJS_22_X`, keeps its name as a partial text.
        return call ? resultOf(call).locatedAt(at) : new Tree(at, { scalar: UNRESOLVED + typeOf(value.to), unresolved: NOT_STATIC });
      }
    }
  }
}

/** `aws-cdk-lib/aws-sqs`, `aws_sqs` of `aws-cdk-lib` and `@aws-cdk/aws-sqs` are all `sqs`. */
function typeOf({ root, members }: LibraryReference): string {
  const start = String(root).replace('@serverless-stack/resources', 'sst').replace('@aws-cdk/', '');
  return [start, ...members]
    .map((part) => part.replace(/^\//, ''))
    .filter((part) => !['aws-cdk-lib', 'monocdk', 'core', 'constructs'].includes(part))
    .map((part) =>
      /^aws[-_]/.test(part)
        ? part
            .slice(4)
            .replaceAll('_', '-')
            .replace(/-alpha$/, '')
        : part,
    )
    .join('.');
}

/** A duration is its seconds, and an alias or import is the resource that it stands for. */
function resultOf(call: Call): Tree {
  const { type, args, at, receiver, method, props } = call;
  const unit = SECONDS.get(/^Duration\.(\w+)s$/.exec(type)?.[1] ?? '');
  const amount = args.get(0).content.scalar;
  if (unit !== undefined && typeof amount === 'number') return Tree.of(at, amount * unit);
  if (receiver && (method === 'addAlias' || method === 'toSeconds')) return resultOf(receiver);
  if (type === 'lambda.Alias') return props.get('version');
  if (type === '$interpolate') return args.get(0);
  if (/^from\w+Arn$/.test(method) && props.content.reference !== undefined) return props;
  return referenceTo(call);
}

/** The result of a call, as a value. */
export function referenceTo({ at, id }: Call): Tree {
  return Tree.unknown(at, undefined, id);
}

/** The static part of a name: `orders` of `${prefix}-orders`. */
export function label(name: Tree): string | undefined {
  const text = name.partialText.replaceAll(UNRESOLVED, '').split('-').filter(Boolean).join('-');
  return text === '' ? undefined : text;
}

/** Converts SST's `'2 minutes'` to seconds and `'2 GB'` to megabytes. */
export function quantity(value: Tree): Tree {
  const [amount, unit = ''] = value.text?.split(' ') ?? [];
  const factor = unit === 'GB' ? 1024 : unit === 'MB' ? 1 : SECONDS.get(unit.replace(/s$/, ''));
  return factor === undefined ? value : Tree.of(value.at, Number(amount) * factor);
}

/** The construct and its parents. */
export function scopesOf(call: Call | undefined): Call[] {
  return call === undefined ? [] : [call, ...scopesOf(call.receiver ?? call.scope)];
}
