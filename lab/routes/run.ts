// `npm run lab -- routes [application…]`: compares the review's routes with those of the running framework.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { listApplications, readRouteTable, writeRouteTable, type Application } from './applications.ts';
import { compareReview } from './compare.ts';
import { measureRoutes } from './measure.ts';

const CLI = path.resolve(import.meta.dirname, '../../dist/cli.js');

export async function main(names: readonly string[], update: boolean): Promise<number> {
  const applications = listApplications();
  const known = applications.map(({ name }) => name);
  const problems = [
    ...names.filter((name) => !known.includes(name)).map((name) => `No such application: ${name}. Choose from: ${known.join(', ')}.`),
    ...(existsSync(CLI) ? [] : ['There is no build. Run `npm run build:js` first.']),
  ];
  if (problems.length > 0) {
    console.error(problems.join('\n'));
    return 2;
  }
  let exitCode = 0;
  for (const application of applications.filter(({ name }) => names.length === 0 || names.includes(name))) {
    const table = { packages: application.dependencies, routes: await measureRoutes(application) };
    if (update) writeRouteTable(application.name, table);
    const differences = [
      ...(isDeepStrictEqual(table, readRouteTable(application.name)) ? [] : [`differs from the stored table: ${JSON.stringify(table)}`]),
      ...compareReview(review(application), table.routes),
    ];
    console.log([`${application.name}: ${table.routes.length} routes, ${differences.length} differences`, ...differences].join('\n  '));
    if (differences.length > 0) exitCode = 1;
  }
  return exitCode;
}

/** Reviews a copy, because files under fixtures/ count as test code. */
function review({ folder }: Application): string {
  const cwd = mkdtempSync(path.join(tmpdir(), 'lab-routes-'));
  try {
    cpSync(folder, cwd, { recursive: true });
    return execFileSync(process.execPath, [CLI, 'review', '--no-cache', '--format', 'json'], { cwd, encoding: 'utf8', timeout: 120_000 });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
