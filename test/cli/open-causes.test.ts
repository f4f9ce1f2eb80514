import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { get, itemOf, route, server, workload, type Files } from '../system/support.ts';

const LOCKING = server(
  'api',
  `import { withLock } from '@acme/coordination';
app.post('/a', async (req, res) => { await withLock('stock', async () => {}, { ttl: 5000 }); res.end(); });`,
  { '@acme/coordination': '1.0.0' },
);
const LOCK_ITEMS = ['2.6', '7.1', '7.2', '7.4'];

const project = (files: Files) => scratch({ '.git/': '', 'design-review.yml': 'version: 1\nby: shop\n', ...files });
const causeOf = (review: Review, kind: string) => review.openCauses?.find((cause) => cause.kind === kind);
const stillOpen = (review: Review, ids: readonly string[] = []) =>
  ids.filter((id) => ['partial', 'review'].includes(itemOf(review, id).verdict));

async function review(root: string, ...flags: string[]): Promise<Review> {
  const result = JSON.parse((await fallacies(root, 'review', '--format', 'json', ...flags)).stdout) as Review;
  expect(violations('review', result)).toEqual([]);
  return result;
}

describe('open items that wait on one cause', () => {
  it('are named once with the step that closes them, and keep their rows', async () => {
    const root = project(LOCKING);
    const found = await review(root);
    const grouped = found.openCauses?.flatMap(({ items }) => items) ?? [];
    expect(stillOpen(found, grouped)).toEqual([...new Set(grouped)]);
    expect(causeOf(found, 'blind-spot')?.items).toEqual(LOCK_ITEMS);
    expect(causeOf(found, 'blind-spot')).toMatchObject({
      what: expect.stringMatching(/^A blind spot/) as string,
      step: expect.stringContaining('`fallacies explain @acme/coordination`') as string,
    });
    expect(found.guidelines.flatMap(({ items }) => items)).toHaveLength(61);
    expect(JSON.stringify(itemOf(found, '7.3'))).toContain('the code that releases the lock could not be resolved');
  });

  it('close when their package is declared as explain drafts it', async () => {
    const root = project(LOCKING);
    const { stdout } = await fallacies(root, 'explain', '@acme/coordination');
    write(root, 'fallacies.config.yaml', /^clients:\n(?: .*\n)+/m.exec(stdout)?.[0] ?? stdout);
    const after = await review(root);
    expect(after.blindSpots).toEqual([]);
    expect(stillOpen(after, LOCK_ITEMS)).toEqual([]);
  });

  it('close when the manifests are passed', async () => {
    const root = project(server('api', "process.on('SIGTERM', () => server.close());"));
    const cause = causeOf(await review(root), 'no-manifest');
    expect(cause).toMatchObject({ what: 'No Kubernetes manifest was found for api.', items: ['5.3', '5.4', '9.5'] });
    write(root, 'rendered.txt', Object.values(workload('api')).join('---\n'));
    expect(stillOpen(await review(root, '--manifests', 'rendered.txt'), cause?.items)).toEqual([]);
  });

  it('close when unreached code is assigned to a service', async () => {
    const api = server('api', route('/rates', get('https://rates.acme.dev')));
    const root = project({ ...api, 'api/tax.js': `export const tax = () => ${get('https://tax.acme.dev')};` });
    const cause = causeOf(await review(root), 'blind-spot');
    expect(cause?.step).toContain('`services`');
    write(root, 'fallacies.config.yaml', 'services:\n  - name: tax\n    entries: [api/tax.js]\n');
    const after = await review(root);
    expect(after.blindSpots).toEqual([]);
    expect(causeOf(after, 'blind-spot')).toBeUndefined();
  });

  it('close when their hotspot is answered', async () => {
    const root = project(
      server('api', 'export async function take(store, id) { await store.put(`lock/${id}`, 1); }\napp.locals.take = take;'),
    );
    const cause = causeOf(await review(root), 'hotspot');
    expect(cause?.items).toEqual(['7.1', '7.2']);
    const id = /fallacies answer (\w{8}) /.exec(cause?.step ?? '')?.[1] ?? '';
    await fallacies(root, 'answer', id, '--answer', 'yes', '--why', 'Checked.');
    expect(stillOpen(await review(root), cause?.items)).toEqual([]);
  });

  it('close when they are answered, whatever the cause', async () => {
    const root = project(LOCKING);
    const items = (await review(root)).openCauses?.flatMap((cause) => cause.items) ?? [];
    expect((await fallacies(root, 'answer', ...items, '--answer', 'yes', '--why', 'Checked.')).code).toBe(0);
    const after = await review(root);
    expect(stillOpen(after, items)).toEqual([]);
    expect(after.openCauses).toBeUndefined();
  });
});
