import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { openHotspotsOf, type Review } from '../../checklist/index.ts';
import { commitAll, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { AXIOS, HELPER, QUEUES, retrying } from '../support/retried-writes.ts';
import { scratch } from '../support/scratch.ts';

const FILES = {
  '.git/': '',
  'package.json': JSON.stringify({ dependencies: { bull: '4.16.0' } }),
  'queues.ts': QUEUES,
  'desk.ts': `${AXIOS}
${retrying("error.config.method === 'get'")}
export const open = (body) => again(() => desk.post('/tickets', body));
`,
};

/** As 0.16.0 wrote it. Neither hotspot is asked about any longer. */
const ANSWERS = `version: 1
hotspots: # section e6ff5ce3
  18a19b8d9efe5cc71296b47832708279:
    answer: no
    why: It opens two tickets.
    by: ada
    on: 2027-01-05 # 18a19b8d
    places:
      - at: desk.ts:10
        digest: 2:5c598cb4a9a44888.14a8e5.e64c.ef60.90115c.de7d5a.ba4ffb08b33f.09039ed67c868bf22217..35.1.1.0.13.0.29.0.c612.8d5790b4.811c9d.be06c5.bf3a9a.811c9d.ba4ffb08b33f664f.17.1.1.
    # end of 18a19b8d
  f799cedefa78bd1e2de4c865172e88d9:
    answer: yes
    why: Thumbnails write nothing.
    by: ada
    on: 2027-01-05 # f799cede
    places:
      - at: queues.ts:8
        digest: 2:efd19e203d6e9f7f.46b71b.721b.0ad4.e9ff7a.ed3c10.838cee149ed6.3b699ce9112a6f3d664f..63.1.1.0.26.0.32.0.4f53.7d7d3987.1a38d0.e32bc5.7d7d39.a72cb4.838cee14dc0bdbaa.12.1.1.
      - at: queues.ts:5 # f799cede
        digest: 2:39ae2df3c8821cd9.12ae32.021a.1647.e9ff7a..9ce912d86f3d.838c3b69ee149ed6fb08..41.1.1.0.3.0.38.0.ec17.9f9b8d69.811c9d.78020f.9c1691.811c9d.9ce912d86f3da1f7.19.1.1.
    # end of f799cede
`;

async function asked(root: string, ...argv: readonly string[]): Promise<readonly string[]> {
  const { hotspots = [] } = await checkJson(root, '--show', 'hotspots', ...argv);
  return hotspots.filter(({ source }) => source.startsWith('retried-')).map(({ location }) => `${location.path}:${location.start.line}`);
}

async function review(root: string): Promise<Review> {
  return JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
}

describe('answers to retries that repeat nothing', () => {
  it('are kept, fail nothing, and answer no other hotspot', async () => {
    const [bare, root] = [scratch(FILES), scratch({ ...FILES, 'design-review.yml': ANSWERS })];
    expect([await asked(bare), await asked(root)]).toEqual([['queues.ts:9'], ['queues.ts:9']]);
    expect((await fallacies(root, 'check')).code).toBe((await fallacies(bare, 'check')).code);
    const reviewed = await review(root);
    expect(reviewed.hotspotAnswers?.map(({ status, problem }) => [status, problem])).toEqual([
      ['applied', undefined],
      ['applied', undefined],
    ]);
    // Its code is the same as on line 8, so its fingerprint in 0.16.0 counted that one.
    expect(openHotspotsOf(reviewed).map(({ fingerprint }) => fingerprint.slice(0, 8))).toContain('e543119a');
    expect(readFileSync(path.join(root, 'design-review.yml'), 'utf8')).toBe(ANSWERS);
  });

  it('stay risks if they are no', async () => {
    const root = scratch({ ...FILES, 'design-review.yml': ANSWERS.replace('answer: yes', 'answer: no') });
    const { reviewerRisks = [] } = await review(root);
    expect(reviewerRisks.map(({ at }) => `${at.path}:${at.line}`).toSorted()).toEqual(['desk.ts:10', 'queues.ts:8']);
  });
});

describe('a further caller of a write that is asked about once', () => {
  const THIRD = "export const copy = (third) => again(() => send('/tickets', third));\n";

  it('is new to --new-since', async () => {
    const root = commitAll(scratch({ 'package.json': '{}', 'desk.ts': HELPER }));
    write(root, 'desk.ts', HELPER + THIRD);
    expect(await asked(root, '--new-since', 'HEAD')).toEqual(['desk.ts:13']);
  });

  it('is not covered by the answer to the others', async () => {
    const root = scratch({ '.git/': '', 'package.json': '{}', 'desk.ts': HELPER });
    await fallacies(root, 'answer', 'desk.ts:11', '--dismiss', 'The desk merges equal tickets.', '--by', 'ada');
    expect(await asked(root)).toEqual([]);
    write(root, 'desk.ts', HELPER + THIRD);
    expect(await asked(root)).toEqual(['desk.ts:13']);
  });
});
