/** The parts of the page that the meeting fills in. `browser/form` brings them to life. */
import type {
  ClosedRisk,
  GuidelineReview,
  MeetingVerdict,
  ProblemPlace,
  QuestionPlace,
  Rating,
  Review,
  ReviewerRisk,
} from '../../../model/review.ts';
import type { Problem } from '../../text-page/problems.ts';
import type { FormSources } from '../../html.ts';
import type { Markup } from '../../markup.ts';
import { placeLabel } from '../../phrases.ts';
import { h, render, type Child, type Html } from '../h.ts';
import { actionsTable } from './actions.ts';
import { dismissalList } from './dismissals.ts';
import { formFields, NO_CONTROLS, type Controls, type Fields } from './fields.ts';
import { severityFinder } from './severities.ts';

export type { Controls };

export interface Form {
  readonly place: (place: QuestionPlace, guideline: number) => Controls;
  readonly group: (id: string, label: string, open: readonly QuestionPlace[]) => Controls;
  readonly problem: (problem: Problem) => Controls;
  /** One of a problem's places. */
  readonly site: (problem: Problem, index: number) => Controls;
  /** Corrects, closes or withdraws a recorded risk. */
  readonly risk: (risk: ReviewerRisk) => Controls;
  /** Reopens a closed risk. It gives markup, for a cell of their table. */
  readonly closure: (risk: ClosedRisk) => string;
  readonly rating: (guideline: GuidelineReview) => Child;
  readonly outcome: () => Child;
  readonly addRisk: (guideline: number) => Child;
  readonly actions: () => Child;
  readonly dismissed: () => Child;
  /** Room for the input that is incomplete, or whose place is gone. */
  readonly notices: () => Child;
  readonly saveButton: () => Child;
  /** Call it last: it describes the fields that were placed so far. */
  readonly data: () => Child;
}

const ANSWERS = ['fine', 'risk'];
const RISK_ENDS = ['fixed', 'accepted', 'dismissed', 'withdraw'];
const RATINGS: readonly Rating[] = ['met', 'partly', 'not met'];
const OUTCOMES: readonly MeetingVerdict[] = ['changes required', 'approved with conditions', 'approved'];

/** Without `sources`, the controls only show what is recorded. */
export function htmlForm(review: Review, sources: FormSources | undefined, markup: Markup): Form {
  const fields = formFields(review, sources);
  const { controls } = fields;
  const severityAt = severityFinder(review);
  return {
    place: (place, guideline) => placeControls(place, guideline, severityAt([place]), fields),
    group: (id, text, open) =>
      controls({ kind: 'place', id, text, severity: severityAt(open), fills: open.map((place) => `place ${place.id}`) }, ANSWERS),
    problem: (problem) => problemControls(problem, fields),
    site: (problem, index) => siteControls(problem, index, fields),
    risk: (risk) =>
      risk.origin === 'risk'
        ? controls(
            { kind: 'risk', id: risk.id, text: risk.what, guideline: guidelineOf(risk), raisedAt: raisedAt(risk, review, sources) },
            RISK_ENDS,
          )
        : NO_CONTROLS,
    closure: (risk) => (sources && risk.outcome.duplicateOf === undefined ? closureControls(risk, fields) : ''),
    rating: ({ number }) => {
      const { buttons, inputs } = controls({ kind: 'rating', id: `G${number}`, text: `Rating of guideline ${number}` }, RATINGS);
      return h('div', { class: 'side-form' }, buttons, inputs);
    },
    outcome: () => {
      const { buttons, inputs } = controls({ kind: 'outcome', id: 'meeting', text: 'Outcome' }, OUTCOMES);
      return h(
        'div',
        { class: 'side-form stacked' },
        buttons,
        inputs,
        sources && [h('div', { id: 'chair', class: 'fields' }), saveButton('Save the answers')],
      );
    },
    addRisk: (guideline) =>
      sources && h('button', { type: 'button', class: 'live add-risk', 'data-adds': guideline }, '+ Add a risk that is not listed'),
    actions: () => actionsTable(review, fields, markup),
    dismissed: () => dismissalList(review, fields, markup),
    notices: () => sources && h('div', { id: 'form-notices' }),
    saveButton: () => sources && saveButton('Save answers'),
    data: fields.data,
  };
}

function guidelineOf({ items: [item], guideline }: Pick<ReviewerRisk, 'items' | 'guideline'>): number | undefined {
  return item === undefined ? guideline : Number.parseInt(item, 10);
}

function closureControls(risk: ClosedRisk, { controls }: Fields): string {
  const field = { id: `closure:${risk.id}`, text: risk.what, where: placeLabel(risk.at), guideline: guidelineOf(risk) };
  const { buttons, inputs } = controls({ kind: 'closure', ...field }, ['reopen']);
  return render([buttons, inputs]);
}

function saveButton(label: string): Html {
  return h('button', { type: 'button', class: 'live primary', 'data-saves': true }, label);
}

/** A place follows its risk if that is closed, or if the place has no answer of its own. */
function placeControls(
  { id, at, text, state, risk }: QuestionPlace,
  guideline: number,
  severity: string | undefined,
  fields: Fields,
): Controls {
  if (state === 'risk' ? !fields.isRecorded(`place ${id}`) : state === 'settled' && risk !== undefined) return NO_CONTROLS;
  return fields.controls({ kind: 'place', id, text, where: placeLabel(at), guideline, severity, risk: risk && `risk ${risk}` }, ANSWERS);
}

/** Empty if the import leaves the risk open, whatever its places are given. */
function raisedAt({ id, proposed }: ReviewerRisk, review: Review, sources: FormSources | undefined): readonly string[] {
  if (proposed || !sources?.record.endsWithPlaces(id)) return [];
  const { pageQuestions, hotspotAnswers = [] } = review;
  const members = new Set(pageQuestions.flatMap(({ places }) => places.flatMap((place) => place.members ?? [])));
  const covered = hotspotAnswers.flatMap(({ risk, fingerprint, also = [] }) => (risk === id ? [fingerprint, ...also] : []));
  return covered.filter((one) => !members.has(one)).map((one) => `place ${one}`);
}

function siteId(problem: string, { fingerprints, at }: ProblemPlace): string {
  return `dismiss:${problem}@${fingerprints?.[0] ?? `${at.path}:${at.line}`}`;
}

function problemControls({ id, title, places }: Problem, { controls }: Fields): Controls {
  const sites = places.map((place) => `dismiss ${siteId(id, place)}`);
  return controls({ kind: 'dismiss', id: `dismiss:${id}`, text: title, shownBy: [`problem ${id}`], sites }, ['dismiss']);
}

/** A problem's only place is dismissed with the problem. */
function siteControls({ id, places }: Problem, index: number, { controls }: Fields): Controls {
  const place = places[index];
  if (place === undefined || places.length === 1 || place.at.path === '.') return NO_CONTROLS;
  const [where, shownBy] = [placeLabel(place.at), [`site ${id} ${index}`]];
  return controls({ kind: 'dismiss', id: siteId(id, place), text: place.text, where, shownBy }, ['dismiss']);
}
