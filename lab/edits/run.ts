// `npm run lab -- edits [library…]`: applies the built `fix` to each form, runs what it wrote, and writes lab/edits/results.
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { folderOf, install } from '../harness/install.ts';
import { loadProof, type AnyProof } from '../harness/proofs.ts';
import { formIn, programOf, type EditCase } from './case.ts';
import { editCases } from './cases/index.ts';
import type { Job } from './child.ts';
import { verdictOf, writeResults, type FormResult, type Trial } from './results.ts';

/** One case at one version, as a package in the temporary repository. */
interface Project {
  readonly editCase: EditCase;
  readonly proof: AnyProof;
  readonly version: string;
  readonly dependencies: FormResult['dependencies'];
  readonly folder: string;
}

const ROOT = path.resolve(import.meta.dirname, '../..');
/** Libraries that run side by side. They mostly wait. */
const LANES = 12;
const CHILD_LIMIT_MS = 600_000;

export async function main(asked: readonly string[]): Promise<number> {
  const known = [...new Set(editCases.map(({ library }) => library))];
  const unknown = asked.filter((library) => !known.includes(library));
  if (unknown.length > 0) {
    console.error(`no case for ${unknown.join(', ')}. There are: ${known.join(', ')}`);
    return 2;
  }

  const queue = asked.length > 0 ? [...asked] : known;
  let failed = 0;
  const repository = mkdtempSync(path.join(tmpdir(), 'lab-edits-'));
  try {
    writeFileSync(path.join(repository, 'package.json'), JSON.stringify({ private: true, workspaces: ['*'] }));
    const chosen = editCases.filter(({ library }) => queue.includes(library));
    const projects = (await Promise.all(chosen.map((editCase, index) => writeProjects(repository, editCase, index)))).flat();
    applyFix(repository);
    await Promise.all(
      Array.from({ length: LANES }, async () => {
        for (let library = queue.shift(); library !== undefined; library = queue.shift()) {
          if (!(await runLibrary(library, projects))) failed += 1;
        }
      }),
    );
  } finally {
    rmSync(repository, { recursive: true, force: true });
  }
  return failed === 0 ? 0 : 1;
}

async function writeProjects(repository: string, editCase: EditCase, caseIndex: number): Promise<Project[]> {
  const proof = await loadProof(editCase.library);
  const versions = editCase.versions ?? proof.versions.filter((_, index, all) => index === 0 || index === all.length - 1);
  return versions.map((version) => {
    const folder = path.join(repository, `service-${caseIndex}-${version}`);
    const dependencies = { [proof.install]: version, ...proof.with };
    mkdirSync(folder);
    writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ name: path.basename(folder), main: 'index.mjs', dependencies }));
    for (const [index, form] of editCase.forms.entries()) writeFileSync(path.join(folder, `${index}.mjs`), programOf(editCase, form));
    // Unused code has no findings.
    const entry = editCase.forms.map((_, index) => `import { main as main${index} } from './${index}.mjs';\nawait main${index}();\n`);
    writeFileSync(path.join(folder, 'index.mjs'), entry.join(''));
    return { editCase, proof, version, dependencies, folder };
  });
}

function applyFix(repository: string): void {
  const command = [path.join(ROOT, 'dist/cli.js'), 'fix', '--unsafe', '--rule', 'require-timeout', '--fail-on', 'never'];
  const { status, stderr } = spawnSync(process.execPath, command, { cwd: repository, encoding: 'utf8' });
  if (status !== 0) throw new Error(`fix failed; it needs npm run build:js.\n${stderr}`);
}

/** Returns whether every edited form was cured. */
async function runLibrary(library: string, projects: readonly Project[]): Promise<boolean> {
  try {
    const results: FormResult[] = [];
    for (const project of projects.filter(({ editCase }) => editCase.library === library)) results.push(...(await runProject(project)));
    writeResults(library, results);
    const others = results.filter((result) => verdictOf(result) !== 'cured');
    console.log(`${library}: ${results.length - others.length} of ${results.length} cured`);
    for (const result of others) console.log(`  ${verdictOf(result)}: ${result.after}`, result.trial ? JSON.stringify(result.trial) : '');
    return others.every(({ trial }) => trial === undefined);
  } catch (error) {
    console.error(`${library}: could not run: ${String(error)}`);
    return false;
  }
}

async function runProject({ editCase, proof, version, dependencies, folder }: Project): Promise<FormResult[]> {
  await install(editCase.library, proof, version);
  symlinkSync(path.join(folderOf(editCase.library, version), 'node_modules'), path.join(folder, 'node_modules'));
  const programs = editCase.forms.map((form, index) => ({
    before: programOf(editCase, form),
    after: readFileSync(path.join(folder, `${index}.mjs`), 'utf8'),
  }));
  writeFileSync(path.join(folder, 'job.json'), JSON.stringify({ server: editCase.server, programs } satisfies Job));
  await promisify(execFile)(process.execPath, ['bench/run.mjs', 'lab/edits/child.ts', folder], {
    cwd: ROOT,
    // No proxy or credential of this machine may reach a client.
    env: { PATH: process.env.PATH, NODE_ENV: 'production', ...proof.environment },
    timeout: CHILD_LIMIT_MS,
  });
  const trials = JSON.parse(readFileSync(path.join(folder, 'trials.json'), 'utf8')) as readonly (Trial | null)[];
  return programs.map(({ before, after }, index) => ({
    dependencies,
    before: formIn(before),
    after: formIn(after),
    trial: trials[index] ?? undefined,
  }));
}
