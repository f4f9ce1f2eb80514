/** Reads review JSON that this or an earlier release wrote. */
import path from 'node:path';
import type { Review } from '../../checklist/index.ts';
import { decodeText, LIMITS, parseData, readLimited } from '../discover/index.ts';
import { InputError } from '../base/input-error.ts';
import { violations, type Schema } from '../settings/index.ts';
import { flag, integer, list, object, place, severity, text, verdict, type Fields } from './report-shapes.ts';

const location = object({ path: text, start: object({ line: integer, column: integer }) });
const evidence = object(
  { path: text, line: integer, column: integer, verdict: text, note: text },
  { rule: text, risk: text, severity, services: list(text) },
);
const dependency = object(
  { service: text, peer: text, libraries: list(text), at: list(object({ path: text })) },
  { peerProduct: text, peerAliases: list(text) },
);
const facts = list(object({ state: text, text }));
const worker = object(
  { kind: text, name: text, at: place, driver: facts, repeats: facts },
  { id: text, handler: text, startedBy: text, platform: text },
);
const traits = object({ scope: text, code: text, target: text }, { reaches: text, route: text, loose: text });
const hotspot = object(
  { fingerprint: text, status: text, question: text, items: list(text), location },
  { services: list(text), source: text, rule: text, observation: text },
);
const row = { kind: text, text, at: place, also: list(place) };
const citation = object(
  { path: text, line: integer },
  { endLine: integer, note: text, inline: text, lost: flag, change: text, excerpt: object({ firstLine: integer, lines: list(text) }) },
);
const outcome = object(
  { status: { enum: ['rejected', 'accepted', 'fixed'] } },
  { why: text, expires: text, duplicateOf: text, by: text, on: text },
);
const people = { by: text, on: text, confirmedBy: text, owner: text, due: text, ticket: text };
const reviewerRisk = (required: Fields = {}): Schema =>
  object(
    {
      ...required,
      id: text,
      origin: text,
      what: text,
      severity,
      stakes: { enum: ['money', 'work', 'request', 'telemetry'] },
      items: list(text),
      at: place,
      also: list(place),
      count: integer,
      citations: list(citation),
      services: list(text),
      entry: place,
    },
    {
      ...people,
      number: integer,
      exposure: flag,
      reason: text,
      fix: text,
      proposed: flag,
      proposedOutcome: outcome,
      expiredAcceptance: outcome,
      stale: flag,
    },
  );
const closedSince = list(object({ id: text, number: integer, status: text }));
const conclusionPart = (required: Fields, optional: Fields = {}): Schema =>
  object({ ...required, citations: list(citation), entry: place }, { ...optional, ...people, closedSince, proposed: flag, stale: flag });
const rating = conclusionPart(
  { rating: { enum: ['met', 'partly', 'not met', 'n/a', 'unknown'] } },
  { why: text, holds: text, gaps: text, next: text, risks: list(text), closedRisks: list(text) },
);
const tracking = { number: integer, closedRisks: list(text), doneWhen: text };
const decision = conclusionPart(
  { id: text, question: text, risks: list(text) },
  { ...tracking, scenario: text, proposal: text, alternative: text, caution: text, ask: text, decided: text, decidedOn: text },
);
const plannedAction = conclusionPart(
  { id: text, action: text, risks: list(text) },
  { ...tracking, when: text, size: { enum: ['S', 'M', 'L'] }, blocks: flag, done: flag },
);
const namedDependency = conclusionPart(
  { id: text, name: text },
  { role: text, outage: text, usedBy: list(text), purposes: list(object({ user: text, purpose: text })) },
);
const codeSince = { at: place, text };
const since = object(
  {
    problems: list(object({ title: text, severity, places: list(object(codeSince)) })),
    places: list(object({ ...codeSince, question: text })),
  },
  { risks: list(object({ ...codeSince, severity })) },
);
const meeting = conclusionPart({ verdict: { enum: ['approved', 'approved with conditions', 'changes required'] } }, { why: text, since });
const recordScope = object(
  {},
  { service: text, repository: object({}, { meeting }), services: list(object({ service: text }, { meeting })) },
);
const triage = object({ id: text, status: text }, { dismissed: text, risk: text, by: text, target: object({ what: text, at: place }) });
const answersBy = (key: string): Schema =>
  list(object({ [key]: text, answer: text, status: text, at: place }, { by: text, ticket: text, why: text, expires: text }));

/** The fields that a comparison reads. */
const STORED_REVIEW = object(
  {
    tool: object({ version: text }),
    repository: object({ name: text }, { commit: text, uncommitted: list(text) }),
    date: text,
    guidelines: list(
      object({ items: list(object({ id: text, verdict, evidence: list(evidence) }, { hotspots: list(hotspot) })) }, { rating }),
    ),
    findings: list(object({ rule: text, item: text, severity, message: text, fingerprint: text, location }, { traits })),
    looked: object({
      contexts: list(text),
      files: list(object({ context: text, files: integer, judged: integer })),
      sites: list(object({ rule: text })),
      warnings: list(object({ path: text })),
    }),
  },
  {
    service: text,
    scope: object({ paths: list(text), risks: list(text) }),
    recordScope,
    blindSpots: list(object({ path: text })),
    services: list(object({ name: text }, { variant: object({ judged: text }) })),
    serviceDependencies: list(dependency),
    workers: list(worker),
    inventory: list(object(row)),
    pageQuestions: list(object({ places: list(object({ ...row, id: text }, { members: list(text) })) })),
    systemRisks: list(object({}, { rank: integer, ofRepository: object({}, { ...people, dismissed: text }) })),
    reviewerRisks: list(reviewerRisk()),
    closedRisks: list(reviewerRisk({ outcome })),
    triage: list(triage),
    conclusion: object({}, { recommendation: conclusionPart({ text }, { commit: text }), meeting }),
    decisions: list(decision),
    plannedActions: list(plannedAction),
    namedDependencies: list(namedDependency),
    answers: answersBy('item'),
    hotspotAnswers: answersBy('fingerprint'),
  },
);

const REMEDY = '`fallacies review --format json` writes one';

/** Returns the value as a review, or throws an `InputError` that starts with `name`. */
export function asStoredReview(value: unknown, name: string): Review {
  if (typeof value !== 'object' || value === null || !('guidelines' in value) || !('version' in value)) {
    throw new InputError(`${name} is not a review report; ${REMEDY}`);
  }
  if (value.version !== 1) {
    throw new InputError(`${name} has version ${JSON.stringify(value.version)}; this release reads version 1`);
  }
  const [problem] = violations(STORED_REVIEW, value, ['report']);
  if (problem) throw new InputError(`${name} is damaged: ${problem.message}`);
  return value as Review;
}

/** Reads a report from a path relative to `cwd`. `ifMissing` is the advice for a path that is no file. */
export function readStoredReview(name: string, cwd: string, ifMissing = REMEDY): Review {
  let content: string;
  try {
    content = decodeText(readLimited(path.resolve(cwd, name), LIMITS.lockOrJsonSize));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') throw new InputError(`${name} cannot be read: there is no such file; ${ifMissing}`);
    throw new InputError(`${name} cannot be read: ${(error as Error).message}`);
  }
  const data = parseData('report.json', content);
  if ('error' in data) throw new InputError(`${name}:${data.line}: not a review report in JSON; ${REMEDY}`);
  return asStoredReview(data.value, name);
}
