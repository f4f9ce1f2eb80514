/** The applications in fixtures/routes, and their recorded route tables. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const FIXTURES = path.resolve(import.meta.dirname, '../../fixtures/routes');

export interface Application {
  readonly name: string;
  readonly folder: string;
  readonly type: 'module' | 'commonjs';
  readonly main: string;
  readonly dependencies: Readonly<Record<string, string>>;
}

export interface RouteTable {
  readonly packages: Application['dependencies'];
  readonly routes: readonly string[];
}

export function listApplications(): readonly Application[] {
  return readdirSync(FIXTURES).map((name) => {
    const folder = path.join(FIXTURES, name);
    return { ...(JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')) as Application), name, folder };
  });
}

const fileOf = (name: string): URL => new URL(`results/${name}.json`, import.meta.url);

export function readRouteTable(name: string): RouteTable | undefined {
  return existsSync(fileOf(name)) ? (JSON.parse(readFileSync(fileOf(name), 'utf8')) as RouteTable) : undefined;
}

export function writeRouteTable(name: string, table: RouteTable): void {
  writeFileSync(fileOf(name), `${JSON.stringify(table, null, 2)}\n`);
}
