import { marked, type Token, type Tokens } from 'marked';
import { describe, expect, it } from 'vitest';
import { buildReview } from '../../checklist/index.ts';
import { toMarkdown } from '../../src/report/index.ts';
import { analysis, at, deadlineSite, finding, judgement, meta, sites } from '../support/analysis-literals.ts';
import { ACTING } from '../support/hostile.ts';
import { fullAnalysis, fullMeta } from './full-literals.ts';

const call = at('src/a.ts', 12);
const plain = toMarkdown(
  buildReview(
    analysis({
      sites: [sites('src/a.ts', { deadlines: [deadlineSite(call)] })],
      judgements: [judgement('require-timeout', 'breaks', call)],
      findings: [finding('require-timeout', call)],
    }),
    meta(),
  ),
);

function tokensOf(markdown: string): readonly Token[] {
  const all: Token[] = [];
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    all.push(token);
  });
  return all;
}

const OWN_HTML = /^(?:<br>|<details>\n<summary>[^<]*<\/summary>|<\/details>)$/;

const isTable = (token: Token): token is Tokens.Table => token.type === 'table';

describe('the review as Markdown', () => {
  it('has the opening page first, and the evidence collapsed below it', () => {
    expect([...plain.matchAll(/^##? (.+)$/gm)].map(([, heading]) => heading)).toEqual([
      'Design review: orders',
      'Summary',
      'Top risks',
      'The ten guidelines',
      'Scope and blind spots',
      'Appendix',
    ]);
    expect(plain).toMatch(
      /^1\. \*\*require-timeout breaks here\.\*\* \*\*\[high\]\*\* `no-timeout`<br>.+<br>Fix: .+\n +- `src\/a\.ts:12`$/m,
    );
    expect(plain).toContain(
      [
        '<details>',
        '<summary>G1 Assume communication will fail: ❌ fail</summary>',
        '',
        '**Problems**',
        '',
        '- ❌ fail **1.1 Every remote call has a deadline.** 1 of 1 fails.',
        '  - **Fails (high)** `src/a.ts:12` (id ',
      ].join('\n'),
    );
  });

  it('states that the review does not prove the system correct', () => {
    expect(plain).toContain('It does not say that the system is correct.');
    expect(toMarkdown(buildReview(analysis(), meta()))).toContain('does not prove that there is none');
  });

  it('renders every table with the same number of cells in each row', () => {
    const tables = tokensOf(toMarkdown(buildReview(fullAnalysis, fullMeta))).filter(isTable);
    expect(tables.map(({ header }) => header[0]?.text)).toEqual([
      'Guideline',
      'Dependency',
      'Entry point',
      'Lock',
      'Blind spot',
      'Context',
    ]);
    for (const { header, rows } of tables) for (const row of rows) expect(row).toHaveLength(header.length);
    expect(tables[1]?.rows).toHaveLength(4);
  });

  it('escapes Markdown and HTML in text from the repository', () => {
    const markdown = toMarkdown(buildReview(fullAnalysis, fullMeta));
    expect(markdown).not.toMatch(ACTING);
    const tokens = tokensOf(markdown);
    expect(tokens.filter(({ type, raw }) => type === 'html' && !OWN_HTML.test(raw.trim()))).toEqual([]);
    expect(tokens.filter(({ type }) => type === 'image' || type === 'em' || type === 'del')).toEqual([]);
    const addresses = tokens.flatMap((token) => (token.type === 'link' ? [(token as Tokens.Link).href] : []));
    expect(addresses.filter((href) => !href.startsWith('https://github.com/owner/name/blob/'))).toEqual([]);
    expect(
      addresses.some((href) => href.startsWith('https://github.com/owner/name/blob/0123456789abcdef0123456789abcdef01234567/src/%3C')),
    ).toBe(true);
    expect(
      tokens.flatMap((token) => (token.type === 'heading' ? [(token as Tokens.Heading).depth] : [])).filter((depth) => depth < 3),
    ).toHaveLength(6);
  });

  it('links locations to the repository host when it is known', () => {
    const markdown = toMarkdown(buildReview(fullAnalysis, fullMeta));
    expect(markdown).toContain('[`src/b.ts:4`](https://github.com/owner/name/blob/0123456789abcdef0123456789abcdef01234567/src/b.ts#L4)');
    expect(plain).not.toContain('](');
  });

  it('is the same for the same input', () => {
    expect(toMarkdown(buildReview(fullAnalysis, fullMeta))).toBe(toMarkdown(buildReview(fullAnalysis, fullMeta)));
  });
});
