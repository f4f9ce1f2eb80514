/** Records the calls of recognisers that concern one line, as a tree. */
export interface Call {
  readonly name: string;
  readonly source: string;
  answer: string;
  readonly children: Call[];
}

export interface Line {
  readonly path: string;
  readonly start: number;
  readonly end: number;
}

type Traced = (...inputs: unknown[]) => unknown;

/** What the arguments of recognisers have in common. */
interface Input {
  readonly unit?: Input;
  readonly path?: unknown;
  readonly facts?: { readonly values?: readonly Input[] };
  readonly id?: unknown;
  readonly span?: readonly number[];
}

/** The members through which an argument holds the code that it is about. */
const SUBJECTS = ['call', 'ref', 'loop', 'region', 'site', 'effect', 'acquire', 'write', 'event', 'cycle', 'closing'];

const isInput = (value: unknown): value is Input & Readonly<Record<string, unknown>> => typeof value === 'object' && value !== null;

function startsOn(line: Line, value: unknown, depth = 0): boolean {
  if (!isInput(value) || (value.unit?.path ?? line.path) !== line.path) return false;
  const [start] = value.span ?? value.unit?.facts?.values?.[Number(value.id)]?.span ?? [];
  if (start !== undefined) return start >= line.start && start < line.end;
  return depth < 3 && SUBJECTS.some((member) => startsOn(line, value[member], depth + 1));
}

function concerns(line: Line, inputs: readonly unknown[]): boolean {
  const isOtherFile = (input: unknown): boolean => isInput(input) && input.facts?.values !== undefined && input.path !== line.path;
  return !inputs.some(isOtherFile) && inputs.some((input) => startsOn(line, input));
}

/** Getters are not read, since they would start further analysis. */
function describe(answer: unknown): string {
  if (Array.isArray(answer)) return `[${answer.length}]`;
  if (answer instanceof Set || answer instanceof Map) return `[${answer.size}]`;
  if (!isInput(answer))
    return typeof answer === 'function'
      ? 'function'
      : String(answer)
          .replaceAll(/[\s\p{C}]+/gu, ' ')
          .slice(0, 40);
  const fields = Object.entries(Object.getOwnPropertyDescriptors(answer)).flatMap(([key, { value }]) =>
    typeof value === 'string' || typeof value === 'boolean' ? `${key}: ${describe(value)}` : [],
  );
  return `{${fields.slice(0, 2).join(', ')}}`;
}

/** Defines the global that `hooks.mjs` calls. The result fills with the outermost calls as the analysis runs. */
export function traceLine(line: Line): readonly Call[] {
  const outermost: Call[] = [];
  const stack: Call[] = [];
  const traced =
    (fn: Traced, name: string, source: string): Traced =>
    (...inputs) => {
      const parent = stack.at(-1);
      if (parent === undefined && !concerns(line, inputs)) return fn(...inputs);
      const call: Call = { name, source, answer: 'threw', children: [] };
      (parent?.children ?? outermost).push(call);
      stack.push(call);
      try {
        const answer = fn(...inputs);
        call.answer = describe(answer);
        return answer;
      } finally {
        stack.pop();
      }
    };
  // A query has methods of its own.
  const traceCalls: typeof traced = (fn, name, source) => Object.assign(traced(fn, name, source), fn);
  Object.assign(globalThis, { traceCalls });
  return outermost;
}
