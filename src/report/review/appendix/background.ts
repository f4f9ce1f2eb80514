import type { BackgroundFact, Review, Worker } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { limitedTable, type Markup, type Row, type Section } from '../markup.ts';

const UNFOLDED = 10;
const HEAD = ['Worker', 'Driven by', 'Attempts and delay', 'A second run may repeat', 'Guards, apart from locks', 'A failure ends'];

/** Every worker, the most harmful first. A stored review without `workers` lists only its pollers. */
export function backgroundSection({ workers, background = [], services = [] }: Review, markup: Markup): Section {
  const section = (total: number, blocks: readonly string[]): Section => ({
    id: 'background',
    title: `Background work (${total})`,
    blocks,
  });
  if (workers === undefined) return section(background.length, pollerTable(background, markup));
  const rows = workers.map((worker) => workerRow(worker, services.length > 1, markup));
  const rest = rows.slice(UNFOLDED);
  return section(rows.length, [
    markup.table(HEAD, rows.slice(0, UNFOLDED)),
    // Nothing is cut off, since no other part of the report lists every worker.
    ...(rest.length > 0 ? [markup.fold(count(rest.length, 'more worker'), markup.table(HEAD, rest))] : []),
  ]);
}

function workerRow(worker: Worker, namesServices: boolean, markup: Markup): Row {
  const { kind, name, handler, at, services, driver, attempts, delay, repeats, guards, failure } = worker;
  const { text, code, place } = markup;
  const owner = namesServices && services.length > 0 ? ` in ${services.join(', ')}` : '';
  const delays = delay.filter(({ state }) => state !== 'not-seen' || attempts.some((fact) => fact.state !== 'not-seen'));
  // One place is enough for options that are written together.
  const isWithDelay = (fact: BackgroundFact): boolean =>
    delays.some((one) => one.at?.path === fact.at?.path && one.at?.line === fact.at?.line);
  const retries = [
    // A library's default is left out, since options that were not traced may replace it.
    ...attempts
      .filter(({ state }) => state !== 'not-seen')
      .map((fact) => (isWithDelay(fact) ? { state: fact.state, text: fact.text } : fact)),
    ...delays.map((fact) => ({ ...fact, text: `delay: ${fact.text}` })),
  ];
  const columns = [driver, retries, repeats, guards, failure].map((facts) => facts.flatMap(withoutNotSeen));
  return {
    services: services.length > 0 ? services : undefined,
    cells: [
      [code(name), text(kind + owner), ...(handler === undefined ? [] : [code(handler)]), place(at)].join('<br>'),
      ...columns.map((facts) => facts.map((fact) => factText(fact, markup)).join('<br>') || 'unknown'),
    ],
  };
}

/** Of `subject: not seen; remark`, only the remark is printed. */
function withoutNotSeen(fact: BackgroundFact): readonly BackgroundFact[] {
  const [, text = fact.text] = fact.state === 'seen' ? [] : fact.text.split(/not seen(?:; |$)/, 2);
  return text === '' ? [] : [{ ...fact, text }];
}

function factText(fact: Omit<BackgroundFact, 'state'>, { text, place }: Markup): string {
  return text(fact.text) + (fact.at ? `<br>${place(fact.at)}` : '');
}

function pollerTable(background: NonNullable<Review['background']>, markup: Markup): readonly string[] {
  const { text, code, place } = markup;
  const rows = background.map(({ driver, source, claim, recovery, attempts, delay }) => ({
    cells: [
      driver ? factText(driver, markup) : 'not seen',
      `${text(source.kind)}${source.name === undefined ? '' : ` ${code(source.name)}`}<br>${place(source.at)}`,
      ...[claim, recovery, attempts, delay].map((fact) => factText(fact, markup)),
    ],
  }));
  return limitedTable(markup, ['Driven by', 'Table or queue', 'Claim', 'Recovery', 'Attempts', 'Retry delay'], rows);
}
