import {
  listTerms,
  type AnswerFacts,
  type BreakerFacts,
  type HookFacts,
  type IdempotencyFacts,
  type LibraryFacts,
  type Term,
} from '../../catalog/index.ts';
import { describeDeadlines } from './describe-deadline.ts';
import { because } from './describe-evidence.ts';
import { describeTrials } from './describe-trials.ts';
import { describeHandedIn } from './describe-untyped-clients.ts';
import { describeLock } from './describe-lock.ts';
import { describeOperations } from './describe-operations.ts';
import { describeRetry } from './describe-retry.ts';

/** What the catalog knows of a library, each fact with why it is believed and what to write. */
export function describeLibrary(library: LibraryFacts): string {
  const { notes = [] } = library;
  const blocks = [
    heading(library),
    [...describeOperations(library), ...describeHandedIn(library)],
    ...describeDeadlines(library),
    ...(library.deadlines ? [describeTrials(library)] : []),
    ...each(library.retries, describeRetry),
    ...each(library.locks, describeLock),
    ...each(library.hooks, describeHooks),
    ...each(library.breakers, describeBreaker),
    ...each(library.answers, describeAnswer),
    ...(library.idempotency ? [describeIdempotency(library.idempotency)] : []),
    ...listTerms(library).map(describeTerm),
    ...(notes.length > 0 ? [['Notes', ...notes.map((note) => `  ${note}`)]] : []),
  ];
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function heading({ id, title, packages, versions, category, checked }: LibraryFacts): readonly string[] {
  const from = packages.length === 0 ? 'global' : packages.join(', ');
  return [
    `${title} (${category})`,
    `  ${id}: ${from}, ${versions === undefined ? 'every version' : `versions ${versions}`}; checked at ${checked}`,
  ];
}

function each<Facts>(
  facts: Readonly<Record<string, Facts>> | undefined,
  describe: (name: string, facts: Facts) => readonly string[],
): readonly (readonly string[])[] {
  return Object.entries(facts ?? {}).map(([name, one]) => describe(name, one));
}

const DECLARED: Readonly<Record<HookFacts['declared'], string>> = {
  decorated: 'decorators of methods of the row',
  method: 'methods of the row',
  registered: 'functions of the schema',
};

function describeHooks(name: string, { declared, runs, evidence }: HookFacts): readonly string[] {
  return [`Hooks: ${name}`, `  ${DECLARED[declared]}: ${runs.join(', ')}; the write waits for them`, ...because(evidence)];
}

function describeBreaker(name: string, { ignores, resets, evidence }: BreakerFacts): readonly string[] {
  return [
    `Breaker: ${name}`,
    ...(ignores === undefined ? [] : [`  errors that do not count: ${ignores}`]),
    ...(resets === undefined ? [] : [`  tries again after: ${resets}, in ms`]),
    ...because(evidence),
  ];
}

const THENS: Readonly<Record<AnswerFacts['then'], string>> = {
  answers: 'it responds with an error; the handler keeps running',
  closes: 'it closes the connection; the handler keeps running',
  'gives-up': 'the message is redelivered; the handler keeps running',
};

function describeAnswer(name: string, { given, unit, off = [], then, evidence }: AnswerFacts): readonly string[] {
  const place = 'argument' in given ? `argument ${given.argument + 1}` : `option ${given.option}`;
  return [
    `Server limit: ${name}`,
    `  ${place}, in ${unit}; none without it${off.length > 0 ? `, nor with ${off.join(' or ')}` : ''}`,
    `  after that ${THENS[then]}`,
    ...because(evidence),
  ];
}

function describeTerm({ names, says, evidence }: Term): readonly string[] {
  return [`Known by name: ${names.join(', ')}`, `  ${says}`, ...because(evidence)];
}

function describeIdempotency({ automatic, options, headers, evidence }: IdempotencyFacts): readonly string[] {
  const carried = [...options.map((option) => `option ${option}`), ...headers.map((header) => `header ${header}`)];
  return [
    'Idempotency',
    `  automatic key: ${automatic ? 'yes' : 'no'}${carried.length > 0 ? `; carried by ${carried.join(', ')}` : ''}`,
    ...because(evidence),
    ...(automatic || carried.length === 0 ? [] : ['  to write: create a key before the first attempt, and send it with every attempt']),
  ];
}
