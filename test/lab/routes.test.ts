import { cpSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { listApplications, readRouteTable } from '../../lab/routes/applications.ts';
import { compareReview } from '../../lab/routes/compare.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

describe.each(listApplications().map((application) => [application.name, application]))('%s', (name, { folder, dependencies }) => {
  const table = readRouteTable(name);

  it('has a route table from its pinned packages', () => {
    expect(table?.packages).toEqual(dependencies);
    expect(table?.routes.length).toBeGreaterThanOrEqual(5);
  });

  it('is reviewed with exactly the routes of that table', async () => {
    const root = scratch();
    cpSync(folder, root, { recursive: true });
    const { stdout } = await fallacies(root, 'review', '--format', 'json');
    expect(compareReview(stdout, table?.routes ?? [])).toEqual([]);
  });
});

it('reports missing, invented and repeated routes, and ignores middleware', () => {
  const entryPoints = ['GET /a', 'GET /a', 'POST /c', 'query post.byId', 'mutation add', 'app.use'].map((name) => ({ name }));
  expect(compareReview(JSON.stringify({ services: [{ entryPoints }] }), ['GET /a', 'GET /b', 'query post.byId'])).toEqual([
    'missing: GET /b',
    'invented: GET /a',
    'invented: POST /c',
    'invented: mutation add',
  ]);
});
