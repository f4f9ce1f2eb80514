/** The blind spots behind packages that are not in the catalog. */
import type { ServiceModel, SystemModel } from '../../../src/system/index.ts';
import { IGNORED_CLIENT } from '../../model/unresolved-imports.ts';
import type { Gap } from './gap.ts';

type Kind = Exclude<SystemModel['unknownImports'][number]['kind'], 'missing'>;

const RETRIES = ['3.1', '3.2', '3.3', '3.4', '3.5', '3.6', '3.7'];
/** The items that need every remote call. */
const CALLS = ['1.1', '1.2', '1.3', '1.4', '1.5', '1.6', '2.2', '2.3', '2.5', '2.6', '3.4', '3.9', '8.3', '9.4', '10.2'];

interface Hidden extends Pick<Gap, 'hides'> {
  readonly noun: string;
  readonly what: string;
  readonly items: readonly string[];
  /** Further items, until the settings describe its calls. */
  readonly untilDeclared?: readonly string[];
}

const BEHIND_PACKAGE: Readonly<Record<Kind, Hidden>> = {
  queue: {
    noun: 'queue',
    what: 'publishers, consumers and retries',
    hides: ['queues'],
    items: ['3.9', '9.3', '9.4'],
    untilDeclared: CALLS,
  },
  store: {
    noun: 'store',
    what: 'reads, writes and transactions',
    hides: [],
    items: ['2.6', '3.9', '4.2', '6.5', '7.1', '7.2'],
    untilDeclared: CALLS,
  },
  http: { noun: 'client', what: 'remote calls', hides: [], items: [...CALLS, ...RETRIES, '2.1', '2.4'] },
  lock: { noun: 'lock', what: 'locks', hides: ['locks'], items: ['4.5', '7.7'] },
  retry: { noun: 'retry', what: 'retries', hides: [], items: [...RETRIES, '1.2', '1.4'] },
};

/** One for each package and kind, where it is first seen. */
export function unknownPackages({ unknownImports }: SystemModel, only: ServiceModel | undefined): readonly Gap[] {
  const inScope = unknownImports.filter(({ location }) => only?.files.has(location.path) !== false);
  const gaps = new Map<string, Gap>();
  for (const { kind, name, location, senders, isIgnored } of inScope) {
    const key = `${kind} ${name}`;
    if (kind === 'missing' || gaps.has(key)) continue;
    const { noun, what, hides, items, untilDeclared = [] } = BEHIND_PACKAGE[kind];
    const isUnjudged = inScope.some((one) => one.kind === kind && one.name === name && one.hasUnjudgedCalls === true);
    const generated = isIgnored ? 'is ignored by git and was not read' : senders && 'is a generated client, whose code is not judged';
    const why = generated ?? `looks like a ${noun} package and is not in the catalog`;
    gaps.set(key, {
      path: location.path,
      line: location.start.line,
      kind: isIgnored ? IGNORED_CLIENT : `unknown ${noun} package`,
      name,
      files: new Set(inScope.flatMap((one) => (one.name === name ? one.location.path : []))).size,
      reason: `${name} ${why}, so its ${what} may be missed.`,
      ...(isUnjudged && { remedy: `Run \`fallacies explain ${name}\` and add its draft to \`clients\` in the settings.` }),
      hides,
      items: isUnjudged ? [...items, ...untilDeclared] : items,
    });
  }
  return [...gaps.values()];
}
