/** Reviews for the tests of the formats: the demo's, and variations of it. */
import path from 'node:path';
import { marked } from 'marked';
import type { Review } from '../../../checklist/index.ts';
import { withPage } from '../../../checklist/page/index.ts';
import { hotspotPlaces, workerPlaces } from '../../../checklist/page/places.ts';
import { questionsOf } from '../../../checklist/page/questions.ts';
import { hostile } from '../../support/hostile.ts';

export const DEMO = path.resolve(import.meta.dirname, '../../../fixtures/demo');
export const DEMO_DATE = '2027-01-15';

/** Names that mean something to HTML, Markdown or Mermaid. */
export const HOSTILE_NAMES = [
  '</script><img src=x onerror=alert(1)>',
  '"]; click s0 "javascript:alert(1)',
  '%%{init: {"theme": "dark"}}%%',
  '``` **b** _i_ [x](y) | \\n',
  'direction TB',
  '$$x$$ fa:fa-car #35; &amp;',
  '1. www.shop.example',
  '__proto__',
];

/** The review with other services, each of which calls each of the peers. */
export function withSystem(review: Review, names: readonly string[], peers: readonly string[]): Review {
  const [service] = review.services;
  const [dependency] = review.serviceDependencies;
  if (service === undefined || dependency === undefined) throw new Error('The review has no service with a dependency');
  return {
    ...review,
    services: names.map((name) => ({ ...service, name })),
    pageDependencies: peers.map((name) => ({ ...review.pageDependencies[0], name, users: names.map((one) => ({ service: one })) })),
    serviceDependencies: names.flatMap((name) =>
      peers.map((peer) => ({
        ...dependency,
        service: name,
        peer,
        peerKind: 'external' as const,
        failsWith: [{ service: name, entryPoints: [0] }],
      })),
    ),
  };
}

/** The review with hostile text in the fields that a repository controls. */
export function withHostileText(review: Review): Review {
  const fields = new Set([
    'name',
    'path',
    'note',
    'what',
    'question',
    'because',
    'reason',
    'against',
    'where',
    'text',
    'why',
    'broker',
    'language',
  ]);
  const json = JSON.stringify(review, (key, value: unknown) =>
    typeof value === 'string' && fields.has(key) ? `${hostile.path} ${hostile.words}` : value,
  );
  // The map folds more than three vendors.
  return withSystem(JSON.parse(json) as Review, HOSTILE_NAMES.slice(0, -3), HOSTILE_NAMES.slice(-3));
}

/** The review as it is before a reviewer concludes. */
export function withoutConclusion(review: Review): Review {
  const concluded = new Set(['conclusion', 'decisions', 'rating', 'plannedActions', 'namedDependencies']);
  return JSON.parse(JSON.stringify(review, (key, value: unknown) => (concluded.has(key) ? undefined : value))) as Review;
}

/** The words of a Markdown page that a reader sees before opening a fold. */
export function visibleWords(markdown: string): number {
  const html = marked.parse(markdown.replaceAll(/```mermaid[^]+?```/g, ''), { async: false });
  const shown = html.replaceAll(/<\/summary>[^]+?<\/details>/g, '').replaceAll(/<\/?(?:a|code|strong|em)\b[^>]*>/g, '');
  return shown.split(/<[^>]+>|\s/).filter((word) => /\w/.test(word)).length;
}

/** The review without what reviewers recorded, and with an inventory of `length` rows. `name` is in each text and path. */
export function withRows(review: Review, length: number, name = 'cache'): Review {
  const inventory = Array.from({ length }, (_, index) => ({
    kind: 'process-state' as const,
    text: `Row ${String(index)} \`${name}\` is kept.`,
    at: { path: `src/${name}.ts`, line: index + 1, column: 1 },
    also: [],
  }));
  return withInventory({ ...withoutConclusion(review), reviewerRisks: [], actions: [], answers: [], triage: [] }, inventory);
}

/** The review with these rows, and its page built again. */
export function withInventory(review: Review, inventory: Review['inventory']): Review {
  const rows = inventory.map((row, index) => ({ ...row, lines: [{ ...row.at, label: 'the state' }], id: `row-${String(index)}` }));
  const hotspots = hotspotPlaces(
    review.guidelines.flatMap(({ items }) => items),
    review.workers,
  );
  const pageQuestions = questionsOf([...rows, ...hotspots, ...workerPlaces(review.workers)], () => ({ status: 'open' }));
  return withPage({ ...review, inventory, pageQuestions });
}

/** A report without its scripts and styles, which are no part of what it says. */
export function withoutScript(report: string): string {
  return report.replace(/<(script|style)\b[^]*?<\/\1>/g, '');
}

const LABEL = 'Fails|Met|Partly met|Not met|Has gaps|To judge|Holds|Not checked|For the team';

/** The verdict of each guideline, in any format. A terminal has it before the title, and the others after. */
export function verdictsIn(report: string, { guidelines }: Review): readonly (string | undefined)[] {
  const text = withoutScript(report)
    .replace(/<nav>[^]*?<\/nav>|<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');
  return guidelines.map(({ number, title }) => {
    const row = new RegExp(`(?<=[✖▲?✔-] )(${LABEL}) ${String(number)} ${title}|\\b${String(number)}\\\\?\\.? ${title}.*?(${LABEL})`).exec(
      text,
    );
    return row?.[1] ?? row?.[2];
  });
}
