// Reviews the demo's services under Turborepo and merges the reports. Works on a copy, in a new temporary directory.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { installProgram } from './programs.mjs';

const root = path.resolve(import.meta.dirname, '..');
const cli = path.join(root, 'dist/cli.js');
const turbo = path.join(await installProgram('turbo'), 'bin/turbo');
const copy = path.join(mkdtempSync(path.join(tmpdir(), 'fallacies-turbo-')), 'demo');
const env = {
  ...process.env,
  TURBO_TELEMETRY_DISABLED: '1',
  TURBO_NO_UPDATE_NOTIFIER: '1',
  TURBO_DAEMON: 'false',
  TURBO_GLOBAL_WARNING_DISABLED: '1',
};

function run(...args) {
  execFileSync(process.execPath, args, { cwd: copy, env, stdio: 'inherit' });
}

function reviewServices(title) {
  console.log(`\n== ${title}`);
  run(turbo, 'run', 'review', '--cache=local:rw', '--output-logs=hash-only', '--log-order=stream', '--no-color');
}

cpSync(path.join(root, 'fixtures/demo'), copy, { recursive: true });
// Stands in for an installation: a review needs none of the services' own dependencies.
mkdirSync(path.join(copy, 'node_modules/.bin'), { recursive: true });
symlinkSync(cli, path.join(copy, 'node_modules/.bin/fallacies'));
writeFileSync(path.join(copy, '.npmrc'), 'update-notifier=false\n');

reviewServices('First run');
reviewServices('Nothing changed');
const shared = path.join(copy, 'shared/src/index.ts');
writeFileSync(shared, readFileSync(shared, 'utf8').replace('query_timeout: 2000', 'query_timeout: 3000'));
reviewServices('The shared package changed');

const reports = ['orders', 'payments', 'shipping'].map((service) => `${service}/review.json`);
run(cli, 'merge', ...reports, '--format', 'html', '--output', 'review.html');
console.log(`Merged page: ${path.join(copy, 'review.html')}`);
