import { describe, expect, it } from 'vitest';
import { HEADLINE_RULES } from '../../src/base/headline-rules.ts';
import { rules } from '../../rules/registry.ts';
import { rulePage, rulePageWithGuide } from '../../src/cli/rule-page.ts';
import { blocks, HEADINGS, HEADLINE_HEADINGS, metadataLine, OPTIONAL_HEADINGS, section, type Heading } from '../support/page.ts';
import { findingsOf, runCase } from '../support/run-case.ts';

// require-backoff is on that list only for its hotspots.
const headlineRules: readonly string[] = HEADLINE_RULES.filter((id) => id !== 'require-backoff');

const programs = rules.flatMap(({ id }) =>
  (['Wrong', 'Right', 'Common forms', 'Other fixes'] as const).flatMap((heading) =>
    blocks(rulePageWithGuide(id), heading).map((text, index) => ({
      id,
      heading,
      number: index + 1,
      text,
      isWrong: heading === 'Wrong' || (heading === 'Common forms' && index % 2 === 0),
    })),
  ),
);

describe.each(rules)('the page of $id', (rule) => {
  const page = rulePage(rule.id);
  const isHeadline = headlineRules.includes(rule.id);

  it("begins with the rule's id, description and metadata", () => {
    const definition = isHeadline ? [expect.stringMatching(/\*\*[\w ]+\*\* (?:is|means) /) as string] : [];
    expect(page.split('\n\n## ')[0].split('\n\n')).toEqual([`# ${rule.id}`, rule.description, ...definition, metadataLine(rule)]);
  });

  it('has the fixed headings, each with a text', () => {
    const expected = (isHeadline ? HEADLINE_HEADINGS : HEADINGS).filter(
      (heading) => !OPTIONAL_HEADINGS.includes(heading) || page.includes(`\n## ${heading}\n`),
    );
    expect([...page.matchAll(/^## (.+)$/gm)].map(([, heading]) => heading)).toEqual(expected);
    expect(expected.filter((heading) => section(page, heading).trim() === '')).toEqual([]);
  });

  it('explains each option with its default', () => {
    const { properties = {} } = rule.options.schema as { properties?: object };
    const options = section(page, 'Options');
    expect(Object.keys(properties).filter((name) => !options.includes(`- \`${name}\`:`))).toEqual([]);
    const [, defaults] = /```json\n(.*)\n```/.exec(options) ?? [];
    expect(defaults === undefined ? {} : JSON.parse(defaults)).toEqual(rule.options.defaults);
  });

  it('names more than one source', () => {
    expect(section(page, 'Sources').match(/^- /gm)?.length ?? 0).toBeGreaterThan(1);
  });

  it('shows no command that needs a clone', () => {
    expect(page).not.toContain('npm run lab');
  });

  it('has a Wrong and a Right example', () => {
    expect(blocks(page, 'Wrong')).not.toEqual([]);
    expect(blocks(page, 'Right')).not.toEqual([]);
  });
});

describe.each(headlineRules)('the headline page of %s', (id) => {
  const page = rulePageWithGuide(id);

  it.each(['Wrong', 'Right'] as const)('leads with one short %s example', (heading) => {
    expect(blocks(page, heading)).toHaveLength(1);
    expect(section(page, heading).trim().split('\n').length).toBeLessThanOrEqual(20);
  });

  it('shows each common form as short wrong code, then right code', () => {
    const forms = section(page, 'Common forms').split('\n### ').slice(1);
    expect(forms).not.toEqual([]);
    for (const form of forms) expect(form.match(/^.+(?=\n+```ts$)/gm)).toEqual(['Wrong:', 'Right:']);
    expect(blocks(page, 'Common forms').filter((text) => text.split('\n').length > 20)).toEqual([]);
  });

  it('has no code that goes unchecked', () => {
    // test/lab/job-table.test.ts checks the complete worker.
    const shown = page.replace(/^## A correct worker\n[^]*?(?=^## )/m, '');
    expect(shown.match(/^```(?!json|sh)\w+$/gm)).toHaveLength(programs.filter((program) => program.id === id).length);
  });
});

/** The manifests that a page's examples presume. */
const BESIDE: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  'no-cron-on-every-replica': [
    ['package.json', '{ "name": "shop" }'],
    ['Dockerfile', 'FROM node:22\nCOPY . .\nCMD ["node", "service.ts"]'],
    ['compose.yaml', 'services: { shop: { build: ., deploy: { replicas: 3 } } }'],
  ],
};

/** The rules named between a Right example and the next one, each with a reason. */
function statedExceptions(id: string, heading: Heading, number: number): readonly string[] {
  const text = section(rulePageWithGuide(id), heading).split(/^```ts$/m)[number] ?? '';
  return [...text.matchAll(/^\[`([a-z-]+)`\]\(\S+\) still reports this example: \S/gm)].map(([, rule = '']) => rule);
}

async function reportingRules(id: string, text: string, preset?: 'all'): Promise<readonly string[]> {
  const files = new Map([['service.ts', text], ...(BESIDE[id] ?? [])]);
  const findings = preset === undefined ? (await runCase({ rule: id, files, marks: [] })).findings : await findingsOf(files, { preset });
  return [...new Set(findings.map(({ rule }) => rule))].sort();
}

describe('a program on a page', () => {
  it.each(programs)('$id: $heading $number is reported only if it is a Wrong example', async ({ id, isWrong, text }) => {
    expect(await reportingRules(id, text)).toEqual(isWrong ? [id] : []);
  });

  it.each(programs.filter(({ isWrong }) => !isWrong))(
    '$id: $heading $number breaks exactly the rules stated beside it',
    async ({ id, heading, number, text }) => {
      expect(await reportingRules(id, text, 'all')).toEqual(statedExceptions(id, heading, number).toSorted());
    },
  );
});
