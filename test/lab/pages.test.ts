/** Rule pages quote the files that the lab runs. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { scenarios as coordination } from '../../lab/coordination/scenarios/index.ts';
import { EXAMPLES, readExample, type Lab, type Variant } from '../../lab/hazards/examples.ts';
import { pageExamples } from '../../lab/hazards/scenarios/index.ts';
import { rulePage, rulePageWithGuide } from '../../src/cli/rule-page.ts';
import { blocks } from '../support/page.ts';

/** Scenarios whose page has a shorter Wrong example, or that of another library. */
const ONLY_ADVISED = ['lost-update', 'zookeeper-leader', 'consul-leader', 'etcd-compacted-watch', 'etcd-stream-deadline'];

/** Scenarios whose page quotes only the cure. */
const FRAGMENTS: Readonly<Record<string, string>> = {
  'paused-lock-holder': 'UPDATE wallets SET balance = $2, version = version + 1 WHERE id = $1 AND version = $3',
  'consul-failing-instance': "consul.health.service({ service: 'tariffs', passing: true })",
  'redelivered-webhook': '(id) VALUES ($1) ON CONFLICT DO NOTHING',
  'consul-session-ttl': "consul.session.create({ name: 'sweep', ttl: '30s' })",
};

/** The top-level statements, apart from comments and the error listeners that a page may add to a pool. */
const statementsOf = (code: string): readonly string[] =>
  code
    .split(/^(?=[^\s}])/m)
    .map((statement) => statement.trim())
    .filter((statement) => !/^(?:\/\/|pool\.on\()/.test(statement));

/** Whether an example consists of whole statements of a file, including one that its counterpart lacks. */
function quotes(example: string, file: string, counterpart: string): boolean {
  const shown = statementsOf(example);
  return (
    shown.every((statement) => statementsOf(file).includes(statement)) &&
    shown.some((statement) => !statementsOf(counterpart).includes(statement))
  );
}

function isOnPage(rule: string, name: string, variant: Variant, lab: Lab): boolean {
  const examples = blocks(rulePage(rule), variant === 'flagged' ? 'Wrong' : 'Right');
  const counterpart = readExample(name, variant === 'flagged' ? 'advised' : 'flagged', lab);
  return examples.some((example) => quotes(example, readExample(name, variant, lab), counterpart));
}

describe.each([
  ...Object.entries(pageExamples).map(([name, { rule }]) => ({ name, rule, lab: 'hazards' as const })),
  ...Object.entries(coordination).map(([name, { rule }]) => ({ name, rule, lab: 'coordination' as const })),
])('the page of $rule', ({ name, rule, lab }) => {
  const fragment = FRAGMENTS[name];
  if (fragment === undefined) {
    const variants: readonly Variant[] = ONLY_ADVISED.includes(name) ? ['advised'] : ['flagged', 'advised'];
    it.each(variants)(`quotes the %s file of ${name}`, (variant) => {
      expect(isOnPage(rule, name, variant, lab)).toBe(true);
    });
  } else {
    it(`quotes the cure of ${name}`, () => {
      expect(rulePageWithGuide(rule)).toContain(fragment);
      expect(readExample(name, 'advised', lab)).toContain(fragment);
      expect(readExample(name, 'flagged', lab)).not.toContain(fragment);
    });
  }
});

it.each([
  ['require-idempotency-key', 'cures/deduplication.ts', 'AND EXISTS (SELECT FROM added)'],
  ['require-fencing', 'late-finish/postgres-by-token.ts', "WHERE id = $1 AND claim_token = $3 AND status = 'running'"],
  ['require-fencing', 'cures/fence-at-read.ts', 'SET fence = $2 WHERE id = $1 AND fence <= $2 RETURNING balance'],
  ['require-fencing', 'cures/checked-insert.ts', 'FOR UPDATE'],
  ['no-wall-clock-ordering', 'cures/cursor.ts', '(tx, id) > ($1, $2) AND tx < pg_snapshot_xmin(pg_current_snapshot()) ORDER BY tx, id'],
])('the page of %s quotes the guard of %s', (rule, file, guard) => {
  expect(rulePageWithGuide(rule)).toContain(guard);
  expect(readFileSync(path.join(EXAMPLES, file), 'utf8')).toContain(guard);
});

it('advises the tested etcd leader in place of a homegrown election', () => {
  expect(isOnPage('no-homegrown-leader-election', 'etcd-leader', 'advised', 'coordination')).toBe(true);
});

it('takes neither an edited statement nor only the shared ones for a quotation', () => {
  const [file, counterpart] = ['open();\nwrite(version);\n', 'open();\nwrite(now);\n'];
  expect(quotes('write(version);\n', file, counterpart)).toBe(true);
  expect(quotes('open();\nwrite(version + 1);\n', file, counterpart)).toBe(false);
  expect(quotes('open();\n', file, counterpart)).toBe(false);
});
