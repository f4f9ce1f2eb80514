/** A rule on one screen: a wrong example, a right one, and why it matters. */
import { diffArrays } from 'diff';

/** An example gets unchanged lines up to the first length, and is cut at the second. */
const PREFERRED_LINES = 9;
const MAX_LINES = 13;
const GAP = '// …';

/** The overview of a rule's page, which ends by saying how to get the rest. */
export function overviewOf(id: string, page: string): string {
  const [title = '', ...sections] = page.replaceAll('\r\n', '\n').split(/^(?=## )/m);
  const body = (heading: string): string => sections.find((one) => one.startsWith(`## ${heading}\n`))?.replace(/^.*\n+/, '') ?? '';
  const [name = '', description = ''] = title.trim().split('\n\n');
  const [why = ''] = body('Why').trim().split('\n\n');
  const [wrong, right] = [firstExample(body('Wrong')), firstExample(body('Right'))];
  return `${[
    name,
    description,
    `Wrong:\n${excerpt(wrong, right)}`,
    `Right:\n${excerpt(right, wrong)}`,
    `Why: ${why.replace(/\[([^[\]]+)\]\([^()]+\)/g, '$1')}`,
    ...listOf(otherExamples(sections)),
    `To accept one finding:\n    // fallacies-ignore-next-line ${id} -- the reason`,
    `For all examples, alternatives, options and limits:\n    npx --no-install fallacies explain ${id} --full`,
  ].join('\n\n')}\n`;
}

/** The headings under which the page has further code. Each names the situation that its example fits. */
function otherExamples(sections: readonly string[]): readonly string[] {
  const parts = sections.flatMap((section) => section.split(/^### /m).slice(1));
  return parts.filter((part) => /^```[jt]s/m.test(part)).map((part) => part.slice(0, part.indexOf('\n')));
}

function listOf(headings: readonly string[]): readonly string[] {
  return headings.length === 0 ? [] : [`The example above may not fit your code. Others:\n${headings.map((one) => `- ${one}`).join('\n')}`];
}

function firstExample(section: string): readonly string[] {
  const code = /^```[jt]s.*\n([\s\S]*?)^```/m.exec(section)?.[1] ?? '';
  return code.split('\n').filter((line) => line.trim() !== '' && !/^import .*;$/.test(line));
}

/** A long example is cut to the lines that differ from its counterpart, and as many of their neighbours as fit. */
function excerpt(lines: readonly string[], other: readonly string[]): string {
  const trimmed = (code: readonly string[]): string[] => code.map((line) => line.trim());
  const changed: number[] = [];
  let position = 0;
  for (const { added, removed, count } of diffArrays(trimmed(lines), trimmed(other))) {
    if (added) changed.push(position - 0.5);
    if (removed) changed.push(...Array.from({ length: count }, (_, offset) => position + offset));
    if (!added) position += count;
  }
  const within = (distance: number): readonly string[] =>
    lines
      .map((line, index) => (changed.some((change) => Math.abs(change - index) <= distance) ? line : GAP))
      // A gap of one line saves no room.
      .map((line, index, all) => (all[index - 1] !== GAP && all[index + 1] !== GAP ? (lines[index] ?? line) : line))
      .filter((line, index, all) => line !== GAP || all[index - 1] !== GAP);
  const fitting = [lines, ...[4, 3, 2, 1].map(within)].find(({ length }) => length <= PREFERRED_LINES);
  const shortest = fitting ?? within(0.5);
  const shown = shortest.length <= MAX_LINES ? shortest : [...shortest.slice(0, MAX_LINES - 1), `${GAP} --full shows the rest`];
  return shown.map((line) => `    ${line}`).join('\n');
}
