import type { Shape } from './shapes.ts';

type Branch = (index: number, request: string) => string;

const CALLER = 'await load(Number(process.argv[2]));\n';

/** One function with a request in each of its branches. */
function branching(id: string, branch: Branch, enclose = (body: string): string => body, smallSize = 1000): Shape {
  return {
    id,
    size: smallSize,
    files: (size) => {
      const branches = Array.from({ length: size }, (_, index) => branch(index, `await axios.get('https://a.test/${index}')`));
      const body = enclose(branches.join('\n'));
      return { 'index.ts': `import axios from 'axios';\nexport async function load(kind: number) {\n${body}\n}\n${CALLER}` };
    },
  };
}

export const BRANCH_SHAPES: readonly Shape[] = [
  branching('branches', (index, request) => `if (kind === ${index}) { ${request}; }`),
  branching('early-returns', (index, request) => `if (kind === ${index}) return ${request};`),
  branching(
    'else-ifs',
    (index, request) => `if (kind === ${index}) { ${request}; } else`,
    (body) => `${body} {}`,
    // A chain of 10,000 is nested too deeply to parse.
    200,
  ),
  branching(
    'cases',
    (index, request) => `case ${index}: ${request}; break;`,
    (body) => `switch (kind) {\n${body}\n}`,
  ),
  branching(
    'assignments',
    (index, request) => `if (kind === ${index}) reply = ${request};`,
    (body) => `let reply;\n${body}\nreturn reply;`,
  ),
];
