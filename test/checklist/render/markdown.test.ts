import { marked, type Token, type Tokens } from 'marked';
import { describe, expect, it } from 'vitest';
import { buildReview } from '../../../checklist/index.ts';
import { toMarkdown } from '../../../checklist/render/index.ts';
import { analysis, at, deadlineSite, finding, judgement, meta, sites } from '../../support/analysis-literals.ts';
import { ACTING } from '../../support/hostile.ts';
import { fullAnalysis, fullMeta } from '../../report/full-literals.ts';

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
  it('has its parts in order', () => {
    expect([...plain.matchAll(/^##? (.+)$/gm)].map(([, heading]) => heading)).toEqual([
      'Design review checklist (Part 2.7): orders',
      'Checklist',
      'Start here',
      'Other places, by guideline',
      'Decision record',
      'What was not seen',
    ]);
    expect(plain).toMatch(
      /^1\. \*\*Remote calls lack a timeout\*\* \(high, 1 place\)\. .+\n +- \[src\/a\.ts:12\] require-timeout breaks.*<br>\*Fix:\* /m,
    );
  });

  it('states that the review proves nothing, also where it found nothing', () => {
    for (const page of [plain, toMarkdown(buildReview(analysis(), meta()))])
      expect(page).toContain('The rules check only a part of each guideline');
  });

  it('renders every table with the same number of cells in each row', () => {
    const tables = tokensOf(toMarkdown(buildReview(fullAnalysis, fullMeta))).filter(isTable);
    expect(tables.map(({ header }) => header[0]?.text)).toEqual(['Guideline', 'Where', 'Where', 'Severity']);
    for (const { header, rows } of tables) for (const row of rows) expect(row).toHaveLength(header.length);
    expect(tables[0]?.rows).toHaveLength(10);
  });

  it('escapes Markdown and HTML in text from the repository', () => {
    const markdown = toMarkdown(buildReview(fullAnalysis, fullMeta));
    expect(markdown).not.toMatch(ACTING);
    const tokens = tokensOf(markdown);
    expect(tokens.filter(({ type, raw }) => type === 'html' && !OWN_HTML.test(raw.trim()))).toEqual([]);
    expect(tokens.filter(({ type }) => type === 'image' || type === 'del')).toEqual([]);
    expect(tokens.filter(({ type, raw }) => type === 'em' && !/^\*(?:Fix|With it)/.test(raw))).toEqual([]);
    const addresses = tokens.flatMap((token) => (token.type === 'link' ? [(token as Tokens.Link).href] : []));
    expect(addresses.filter((href) => !/^#\d|^https:\/\/github\.com\/owner\/name\/blob\//.test(href))).toEqual([
      expect.stringContaining('/engineering-guidelines/'),
    ]);
    expect(
      addresses.some((href) => href.startsWith('https://github.com/owner/name/blob/0123456789abcdef0123456789abcdef01234567/src/%3C')),
    ).toBe(true);
    expect(
      tokens.flatMap((token) => (token.type === 'heading' ? [(token as Tokens.Heading).depth] : [])).filter((depth) => depth < 3),
    ).toHaveLength(7);
  });

  it('links locations to the repository host when it is known', () => {
    const markdown = toMarkdown(buildReview(fullAnalysis, fullMeta));
    expect(markdown).toContain('[src/b.ts:9]: https://github.com/owner/name/blob/0123456789abcdef0123456789abcdef01234567/src/b.ts#L9');
    expect(plain).toContain('[src/a.ts:12]: src/a.ts#L12');
  });

  it('is the same for the same input', () => {
    expect(toMarkdown(buildReview(fullAnalysis, fullMeta))).toBe(toMarkdown(buildReview(fullAnalysis, fullMeta)));
  });
});
