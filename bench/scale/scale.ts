import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { writeFiles } from '../rewrites/write-files.ts';
import { check, review } from '../speed/contestants.ts';
import { measure, type Measurement } from '../speed/measure.ts';
import { CONFIRM_DRAFTS, measureConfirmation } from './confirm-drafts.ts';
import { DATABASE_SHAPES } from './database-shapes.ts';
import { SYSTEM_SHAPES } from './pairs.ts';
import { SHAPES as BASIC_SHAPES, type Shape } from './shapes.ts';
import { UNUSED_SHAPES } from './unused-shapes.ts';

/** The JSON of `check` has its warnings at the top level, and that of `review` under `looked`. */
interface Report {
  readonly findings: readonly { readonly rank?: number }[];
  readonly warnings?: readonly unknown[];
  readonly looked?: { readonly warnings: readonly unknown[] };
}

const SHAPES = [...BASIC_SHAPES, ...UNUSED_SHAPES, CONFIRM_DRAFTS];
const REVIEW_ONLY = [...DATABASE_SHAPES, ...SYSTEM_SHAPES];
const FACTOR = 10;
const LIMIT = 12;
const SINGLE_FINDING_LIMIT = 2;
const COMMANDS = ['check', 'review'];
const FORMATS = ['terminal', 'json'];
/** Start-up dominates the small run of these shapes, so `LIMIT` would let a quadratic cost pass. */
const STRICT_SHAPES = ['calls', 'awaits', 'functions', 'unreached'];
const FIGURES = [
  ['cpuSeconds', 's CPU'],
  ['megabytes', 'MB'],
] as const;
const USAGE = `npm run bench -- scale [SHAPE…]    measures a cold check and review of generated code at two sizes
  SHAPE         of ${SHAPES.map(({ id }) => id).join(', ')} (default: all)
  --command C   ${COMMANDS.join(' or ')} (default: both)
  --format F    of check: ${FORMATS.join(' or ')} (default: both)`;

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { command: { type: 'string' }, format: { type: 'string' }, help: { type: 'boolean', default: false } },
  });
  const shapes = SHAPES.filter(({ id }) => positionals.length === 0 || positionals.includes(id));
  const formats = FORMATS.filter((format) => values.format === undefined || format === values.format);
  const commands = COMMANDS.filter((command) => values.command === undefined || command === values.command);
  if (values.help || shapes.length < positionals.length || formats.length === 0 || commands.length === 0) throw new Error(USAGE);
  await measureGrowth(shapes, commands, formats);
}

/** Sets exit code 1 if a cost grows too fast. */
export async function measureGrowth(
  shapes: readonly Shape[] = SHAPES,
  commands: readonly string[] = COMMANDS,
  formats: readonly string[] = ['json'],
): Promise<void> {
  for (const shape of shapes) {
    const isReviewOnly = REVIEW_ONLY.includes(shape) || shape.isPage === true;
    const suitable = commands.filter((command) => (command === 'review' ? shape.rule === undefined : !isReviewOnly));
    for (const command of shape === CONFIRM_DRAFTS ? ['answer'] : suitable) {
      for (const format of command === 'check' ? formats : [shape.isPage === true ? 'html' : 'json'])
        await compareSizes(shape, command, format);
    }
  }
}

async function compareSizes(shape: Shape, command: string, format: string): Promise<void> {
  const largeSize = shape.size * (shape.factor ?? FACTOR);
  const small = await measureShape(shape, shape.size, command, format);
  const large = await measureShape(shape, largeSize, command, format);
  console.log(`${shape.id}, ${command}, ${format}: sizes ${shape.size} and ${largeSize}`);
  const usualLimit = shape.limit ?? shape.factor ?? (STRICT_SHAPES.includes(shape.id) ? FACTOR : LIMIT);
  const limit = shape.singleFinding !== undefined && command === 'check' ? SINGLE_FINDING_LIMIT : usualLimit;
  for (const [figure, unit] of FIGURES) {
    const ratio = large[figure] / small[figure];
    console.log(`  ${ratio.toFixed(1)} times (at most ${limit}): ${small[figure].toFixed(1)} and ${large[figure].toFixed(1)} ${unit}`);
    if (ratio > limit) process.exitCode = 1;
  }
}

/** One run with an empty cache. Throws unless every call is reported. */
async function measureShape(shape: Shape, size: number, command: string, format: string): Promise<Measurement> {
  const scratch = mkdtempSync(path.join(os.tmpdir(), 'fallacies-scale-'));
  try {
    const service = path.join(scratch, 'service');
    const output = path.join(scratch, 'report');
    writeService(service, shape.files(size));
    const title = `${command} of ${shape.id} at ${size}`;
    if (shape === CONFIRM_DRAFTS) return await measureConfirmation(check('check', title, service, scratch), size, service, scratch);
    const run = command === 'review' ? review(title, service, scratch) : check('check', title, service, scratch);
    const rule = shape.rule ?? shape.singleFinding;
    const rules = rule === undefined || command === 'review' ? [] : ['--rule', rule];
    const args = [...run.args, ...rules, '--strict-input', '--format', format, '--output', output];
    const measurement = await measure({ ...run, args }, service, scratch);
    const report = readFileSync(output, 'utf8');
    const expected = shape.findings ?? (shape.singleFinding === undefined ? size * (shape.findingsEach ?? 1) : 1);
    if (!isComplete(report, format, expected)) throw new Error(`${run.title} was not fully analysed:\n${report.slice(-1000)}`);
    return measurement;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function writeService(directory: string, files: Record<string, string>): void {
  mkdirSync(path.join(directory, '.git'), { recursive: true });
  const manifest = {
    name: 'service',
    private: true,
    dependencies: { axios: '1.7.0', bullmq: '5.12.0', express: '4.19.0', knex: '3.1.0', 'p-retry': '6.2.0', pg: '8.13.0' },
  };
  writeFileSync(path.join(directory, 'package.json'), JSON.stringify(manifest));
  writeFiles(path.join(directory, 'src'), Object.entries(files));
}

function isComplete(report: string, format: string, size: number): boolean {
  if (format === 'terminal') return new RegExp(size === 0 ? '^no findings in' : `^${size} \\w+ in \\d+ files?$`, 'm').test(report);
  if (format === 'html') return report.includes(`>${size} places<`);
  const { findings, looked, warnings = looked?.warnings } = JSON.parse(report) as Report;
  return findings.length === size && findings.every(({ rank }) => rank !== undefined) && warnings?.length === 0;
}
