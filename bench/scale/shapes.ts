import { BRANCH_SHAPES } from './branches.ts';
import { callerPaths } from './caller-paths.ts';
import { DATABASE_SHAPES } from './database-shapes.ts';
import { PAIR_SHAPES } from './pairs.ts';
import { REPEATED_SEARCH_SHAPES } from './repeated-searches.ts';
import { SHARED_FUNCTION_SHAPES } from './shared-functions.ts';

/** A generated service that by default has `size` axios calls, none of which has a timeout. */
export interface Shape {
  id: string;
  /** The smaller of the two sizes that are compared. */
  size: number;
  /** Source texts by file name. */
  files: (size: number) => Record<string, string>;
  /** The size adds no findings: this rule has one at every size, and the time may at most double. */
  singleFinding?: string;
  /** The number of findings, if it is the same at every size. */
  findings?: number;
  /** How many findings each unit of the size adds, if not one. */
  findingsEach?: number;
  /** The ratio of the two sizes, if it is not the usual one. The cost may grow by no more. */
  factor?: number;
  /** How many times the cost may grow, if that is less than the factor. */
  limit?: number;
  /** Only `check` runs, with this rule alone. */
  rule?: string;
  /** Only `review` runs, and writes its HTML page. */
  isPage?: true;
}

const IMPORT = "import axios from 'axios';\n";

const times = <T>(count: number, make: (index: number) => T): T[] => Array.from({ length: count }, (_, index) => make(index));
const request = (index: number): string => `await axios.get('https://a.test/${index}');`;
const exported = (index: number): string => `export async function f${index}() { ${request(index)} }\n`;

export const SHAPES: readonly Shape[] = [
  {
    id: 'calls',
    size: 2000,
    files: (size) => ({ 'index.ts': `${IMPORT}export async function load() {\n${times(size, request).join('\n')}\n}\n` }),
  },
  {
    id: 'awaits',
    size: 500,
    files: (size) => ({
      'index.ts': `${IMPORT}export async function load(u: string) {\n${'await axios.get(u);\n'.repeat(size)}}\nawait load(process.argv[2]);\n`,
    }),
  },
  {
    id: 'functions',
    size: 2000,
    files: (size) => ({ 'index.ts': IMPORT + times(size, exported).join('') }),
  },
  {
    id: 'files',
    size: 1000,
    // They share one export name, as files that a framework loads do. Otherwise they would count as unused.
    files: (size) =>
      Object.fromEntries(
        times(size, (index) => [`job${index}.ts`, `${IMPORT}export async function run() { ${request(index)} }\n`] as const),
      ),
  },
  {
    id: 'imports',
    size: 1000,
    files: (size) => ({
      ...Object.fromEntries(times(size, (index) => [`job${index}.ts`, IMPORT + exported(index)] as const)),
      'index.ts': times(size, (index) => `import { f${index} } from './job${index}';\nawait f${index}();\n`).join(''),
    }),
  },
  { id: 'caller-paths', size: 1, singleFinding: 'no-lost-update', files: (size) => ({ 'index.ts': callerPaths(size) }) },
  ...BRANCH_SHAPES,
  ...SHARED_FUNCTION_SHAPES,
  ...DATABASE_SHAPES,
  ...REPEATED_SEARCH_SHAPES,
  ...PAIR_SHAPES,
];
