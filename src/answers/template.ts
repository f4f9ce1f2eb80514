import type { ItemReview, Question, Review } from '../../checklist/index.ts';

/** The start of every new file. */
export const FILE_START = `# yaml-language-server: $schema=./node_modules/fallacies/schema/design-review.schema.json
version: 1`;

const HEADER = `# yaml-language-server: $schema=./node_modules/fallacies/schema/design-review.schema.json
#
# Your answers to the design review. \`fallacies review\` reads this file and never changes it.
#   answer    yes, no, n/a, or accepted for a risk that you take. Blank leaves the item open.
#   why, by   The reason, and the person or team that answers.
#   on        The date of the answer, YYYY-MM-DD.
#   expires   The last day that it counts. Required for accepted; yes and n/a default to a year after \`on\`.
#   evidence  Optional links or paths.
version: 1
answers:`;

const SECTIONS = [
  ['review', 'Questions that the repository does not answer'],
  ['partial', 'Partly checked: answer for what the review lists as unknown'],
  ['fail', 'Failing: fix these, or answer `accepted`'],
] as const;

/** The open items of a review that have no answer yet. */
export function unansweredItems({ guidelines, answers = [] }: Review): readonly ItemReview[] {
  return guidelines
    .flatMap(({ items }) => items)
    .filter(({ id, verdict }) => SECTIONS.some(([open]) => open === verdict) && !answers.some(({ item }) => item === id));
}

/** An answers file with a blank entry for each of those items. */
export function answersTemplate(review: Review): string {
  const open = unansweredItems(review);
  const blocks = SECTIONS.flatMap(([verdict, title]) => {
    const entries = open.filter((item) => item.verdict === verdict).map((item) => entry(item, review.questions ?? []));
    return entries.length === 0 ? [] : [comment(`--- ${title} ---`), ...entries];
  });
  return `${[HEADER, ...blocks, ...hotspotEntries(review)].join('\n\n')}\n`;
}

function hotspotEntries({ guidelines, hotspotAnswers = [] }: Review): readonly string[] {
  const entries = guidelines
    .flatMap(({ items }) => items)
    .flatMap(({ hotspots = [] }) => hotspots)
    .filter(({ status, fingerprint }) => status === 'open' && !hotspotAnswers.some((given) => given.fingerprint === fingerprint))
    .map(({ fingerprint, question, location }) => blankEntry(fingerprint, [`${location.path}:${location.start.line}`, question]));
  return entries.length === 0 ? [] : ['hotspots:', ...new Set(entries)];
}

function entry({ id, question, open, because, evidence }: ItemReview, questions: readonly Question[]): string {
  const place = evidence.find(({ verdict }) => verdict === 'breaks' || verdict === 'unknown');
  const comments = [
    question,
    ...(place ? [`  ${because} See ${place.path}:${place.line}.`] : []),
    ...(open ? [`  Look at: ${open.lookAt}`] : []),
    ...questions.filter(({ item }) => item === id).map((asked) => `  ${asked.question} (${asked.at.path}:${asked.at.line})`),
  ];
  return blankEntry(id, comments);
}

function blankEntry(id: string, comments: readonly string[]): string {
  const fields = ['answer', 'why', 'by', 'on', 'expires'].map((key) => `    ${key}:`);
  return [...comments.map(comment), `  "${id}":`, ...fields].join('\n');
}

/** Names from the repository must not be able to end the comment. */
function comment(text: string): string {
  return `  # ${text.replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, ' ')}`;
}
