import { keepingLast } from '../../src/base/keeping-last.ts';
import type {
  ActionEntry,
  Answer,
  AnswersFile,
  Assignment,
  Citation,
  DecisionEntry,
  DependencyEntry,
  FileEntry,
  HotspotAnswer,
  ImportEntry,
  ItemAnswer,
  MeetingEntry,
  RatingEntry,
  RiskEntry,
  ServiceEntries,
  StatementEntry,
  TriageEntry,
} from '../model/review.ts';
import { NO, YES } from '../model/answer-fault.ts';
import { InputError } from '../../src/base/input-error.ts';
import { FieldReader, type Fields, type Spellings } from './field-reader.ts';
import {
  CONCLUSION_IDS,
  guidelineNumberOf,
  isFingerprint,
  isItemId,
  isReservedId,
  isSaveTime,
  namesFinding,
  riskIdOf,
  STATEMENT_IDS,
} from './ids.ts';
import { DECISION_TEXT_KEYS, ENTRY_KEYS, FILE_KEYS, MEETING_KEYS, RECOMMENDATION_KEYS, STATEMENT_KEYS } from './keys.ts';
import { parseOutcome } from './parse-outcome.ts';
import { parsePlace, splitNote } from './places.ts';
import { readRetired } from './retired-labels.ts';
import { splitId } from './service-ids.ts';
import { parseTextTree, type Field, type Problem, type TextTree } from './text-tree.ts';
import { readUsedBy } from './used-by.ts';

const NOT_APPLICABLE = /^(?:n[/.]?a|not[ -]applicable)\.?$/i;
const ANSWERS: Spellings<Answer['answer']> = [
  ['yes', YES],
  ['no', NO],
  ['n/a', NOT_APPLICABLE],
  ['accepted', /^accept(?:ed)?\.?$/i],
];
const BOOLEANS: Spellings<'true' | 'false'> = [
  ['true', YES],
  ['false', NO],
];
const SEVERITIES: Spellings<RiskEntry['severity']> = [
  ['critical', /^critical\.?$/i],
  ['high', /^high\.?$/i],
  ['medium', /^med(?:ium)?\.?$/i],
  ['low', /^low\.?$/i],
];
const STAKES: Spellings<NonNullable<RiskEntry['stakes']>> = [
  ['money', /^money\.?$/i],
  ['work', /^work\.?$/i],
  ['request', /^requests?\.?$/i],
  ['telemetry', /^telemetry\.?$/i],
];
export const RATINGS: Spellings<RatingEntry['rating']> = [
  ['met', /^(?:fully[ _-])?met\.?$/i],
  ['partly', /^part(?:ly|ial|ially)(?:[ _-]met)?\.?$/i],
  ['not met', /^(?:not[ _-]?|un)met\.?$/i],
  ['n/a', NOT_APPLICABLE],
  ['unknown', /^unknown\.?$/i],
];
export const SIZES: Spellings<NonNullable<ActionEntry['size']>> = [
  ['S', /^s(?:mall)?\.?$/i],
  ['M', /^m(?:edium)?\.?$/i],
  ['L', /^l(?:arge)?\.?$/i],
];
export const VERDICTS: Spellings<MeetingEntry['verdict']> = [
  ['approved', /^approved?\.?$/i],
  ['approved with conditions', /^approved?[\s,_-]+with[\s_-]+conditions?\.?$/i],
  ['changes required', /^changes?[\s_-]+(?:required|requested)\.?$/i],
];

type Signature = Pick<FileEntry, 'by' | 'on'>;

/** Reads the text of an answers file. It is usable only if there are no problems. */
export function parseAnswers(path: string, text: string): { file: AnswersFile; problems: readonly Problem[] } {
  const tree = treeOf(text);
  if ('message' in tree) return { file: { items: [] }, problems: [tree] };
  const reader = new FieldReader(tree);
  const file = { ...new AnswersReader(path, tree, reader).file(), ...readRetired(text) };
  return { file, problems: reader.problems.sort((a, b) => a.line - b.line) };
}

/** Throws an `InputError` that lists every mistake with its line. */
export function parseValidAnswers(path: string, text: string): AnswersFile {
  const { file, problems } = parseAnswers(path, text);
  if (problems.length === 0) return file;
  throw new InputError(problems.map(({ line, message }) => `${path}:${line}: ${message}`).join('\n'));
}

/** One command reads the same text several times. */
const treeOf = keepingLast(parseTextTree);

class AnswersReader {
  readonly #risksById = new Map<string, Field>();
  readonly #path: string;
  readonly #tree: TextTree;
  readonly #read: FieldReader;
  readonly #hotspotLines = new Map<string, number>();
  #defaults: Signature = {};

  constructor(path: string, tree: TextTree, read: FieldReader) {
    this.#path = path;
    this.#tree = tree;
    this.#read = read;
  }

  file(): AnswersFile {
    const { root } = this.#tree;
    const fields = this.#read.mapping(root, 'the file must have the keys `version` and `answers`');
    if (fields.size === 0) return { items: [] };
    const version = this.#read.text(fields.get('version'));
    if (version === undefined) {
      this.#read.report(root, 'add `version: 1` at the top');
    } else if (Number(version) !== 1) {
      this.#read.report(fields.get('version'), `this release reads version 1, not ${version}; upgrade fallacies`);
      return { items: [] };
    }
    this.#read.rejectUnknown(fields, FILE_KEYS);
    this.#defaults = this.#signature(fields);
    const entries = this.#read.mapping(fields.get('answers'), '`answers` must have item ids as keys, such as `4.6:`');
    const hotspots = this.#read.mapping(fields.get('hotspots'), '`hotspots` must have fingerprints as keys');
    return {
      ...this.#defaults,
      items: [...entries].flatMap(([item, entry]) => this.#itemAnswer(item, entry) ?? []),
      hotspots: [...hotspots].flatMap(([fingerprint, entry]) => this.#hotspotAnswer(fingerprint, entry) ?? []),
      risks: this.#risks(fields.get('risks')),
      ...this.#conclusion(fields),
    };
  }

  /** Call it after the risks are read, since a decision cannot have the id of one. */
  #conclusion(fields: Fields): Partial<AnswersFile> {
    const statements = this.#read.mapping(fields.get('conclusion'), `\`conclusion\` must have the keys ${CONCLUSION_IDS.join(', ')}`);
    this.#read.rejectUnknown(new Map([...statements].filter(([key]) => splitId(key).id !== 'meeting')), CONCLUSION_IDS);
    const byId = (section: string, example: string): readonly (readonly [string, Field])[] => [
      ...this.#read.mapping(fields.get(section), `\`${section}\` must have ids as keys, such as \`${example}:\``, { keepCase: true }),
    ];
    const ratings = this.#read.mapping(fields.get('guidelines'), '`guidelines` must have the numbers 1 to 10 as keys');
    const conclusion = STATEMENT_IDS.flatMap((id) => this.#statement(id, statements.get(id)) ?? []);
    const triage = this.#read.mapping(fields.get('triage'), '`triage` must have the ids of risks or findings as keys', { keepCase: true });
    const decisions = byId('decisions', 'pay-once').flatMap(([id, entry]) => this.#decision(id, entry) ?? []);
    const actions = byId('actions', 'add-a-key').flatMap(([id, entry]) => this.#action(id, entry) ?? []);
    const dependencies = byId('dependencies', 'redis').flatMap(([id, entry]) => this.#dependency(id, entry) ?? []);
    const imports = byId('imports', 'save-1a2b3c4d').flatMap(([id, entry]) => this.#import(id, entry) ?? []);
    const names = new Set([...statements.keys(), ...ratings.keys(), ...triage.keys()].flatMap((key) => splitId(key).service ?? []));
    const entriesOf = (service?: string): Omit<ServiceEntries, 'service'> =>
      this.#scope(fieldsFor(service, statements), fieldsFor(service, ratings), fieldsFor(service, triage), service);
    const services = [...names].sort().map((service) => ({ service, ...entriesOf(service) }));
    return {
      ...(conclusion.length > 0 && { conclusion }),
      ...(decisions.length > 0 && { decisions }),
      ...(actions.length > 0 && { actions }),
      ...(dependencies.length > 0 && { dependencies }),
      ...entriesOf(),
      ...(services.length > 0 && { services }),
      ...(imports.length > 0 && { imports }),
    };
  }

  /** The entries of one service, or of the repository. */
  #scope(statements: Fields, ratings: Fields, triaged: Fields, service: string | undefined): Omit<ServiceEntries, 'service'> {
    const meeting = this.#meeting(statements.get('meeting'));
    const ratingLines = new Map<number, number>();
    const guidelines = [...ratings].flatMap(([key, entry]) => this.#rating(key, entry, ratingLines) ?? []);
    const triage = [...triaged].flatMap(([id, entry]) => this.#triage(id, entry) ?? []);
    for (const [id, entry] of triaged) {
      if (service !== undefined && namesFinding(id))
        this.#read.report(entry, `a finding is the same for every service; leave out 'for ${service}'`);
    }
    return { triage, ...(meeting && { meeting }), ...(guidelines.length > 0 && { guidelines }) };
  }

  #import(id: string, entry: Field): ImportEntry | undefined {
    const fields = this.#fields(entry, ENTRY_KEYS.imports);
    const { saved = '', answered, ...origin } = this.#read.texts(fields, ['saved', 'answered', 'browser']);
    const common = this.#common(entry, fields);
    if (isSaveTime(saved) && answered !== undefined) return { id, saved, answered, ...origin, ...common };
    this.#read.report(entry, 'this import needs `saved` and `answered` as `fallacies answer` wrote them; restore or delete it');
    return undefined;
  }

  /** Undefined while `text` is blank. */
  #statement(id: StatementEntry['id'], entry: Field | undefined): StatementEntry | undefined {
    if (entry === undefined) return undefined;
    const fields = this.#fieldsOrShorthand(entry, id === 'recommendation' ? RECOMMENDATION_KEYS : STATEMENT_KEYS);
    const text = this.#read.text(fields.get('text'));
    const common = this.#common(entry, fields);
    const commit = this.#read.text(fields.get('commit'));
    if (commit !== undefined && !/^[\da-f]{7,64}$/i.test(commit))
      this.#read.report(fields.get('commit'), `\`commit\` must be the hash of a commit, not '${commit}'`);
    return text === undefined ? undefined : { id, text, ...(commit && { commit }), ...this.#knownOutcomes(fields), ...common };
  }

  #knownOutcomes(fields: Fields): Pick<StatementEntry, 'knownOutcomes'> {
    const knownOutcomes = this.#read.names(fields.get('knownoutcomes'));
    return knownOutcomes.length > 0 ? { knownOutcomes } : {};
  }

  /** Undefined while `verdict` is blank. */
  #meeting(entry: Field | undefined): MeetingEntry | undefined {
    if (entry === undefined) return undefined;
    const fields = this.#fieldsOrShorthand(entry, MEETING_KEYS);
    const verdict = this.#read.choice(fields.get('verdict'), 'the outcome of the meeting', VERDICTS);
    const rest = { ...this.#read.texts(fields, ['why', 'listed']), ...this.#common(entry, fields) };
    return verdict && { verdict, ...rest };
  }

  #decision(id: string, entry: Field): DecisionEntry | undefined {
    const fields = this.#fields(entry, ENTRY_KEYS.decisions);
    if ([...fields.values()].every(isBlank)) return undefined;
    if (isBlank(fields.get('question'))) this.#read.report(entry, 'this decision needs `question`');
    // Stored files can have a decision with the id `meeting`.
    if (isItemId(id) || isFingerprint(id) || (isReservedId(id) && id.toLowerCase() !== 'meeting') || this.#risksById.has(id))
      this.#read.report(entry, `'${id}' names a risk or another kind of entry; give this decision another id`);
    const question = this.#read.text(fields.get('question'));
    const risks = this.#read.names(fields.get('risks'));
    const texts = { ...this.#number(fields), ...this.#read.texts(fields, DECISION_TEXT_KEYS) };
    const decidedOn = this.#read.date(fields.get('decidedon'));
    const common = this.#common(entry, fields);
    if (question === undefined) return undefined;
    return { id, question, risks, ...texts, ...(decidedOn && { decidedOn }), ...common };
  }

  #action(id: string, entry: Field): ActionEntry | undefined {
    const fields = this.#fields(entry, ENTRY_KEYS.actions);
    if ([...fields.values()].every(isBlank)) return undefined;
    if (isBlank(fields.get('action'))) this.#read.report(entry, 'this action needs `action`');
    const { action, ...texts } = this.#read.texts(fields, ['action', 'when', 'doneWhen']);
    const risks = this.#read.names(fields.get('risks'));
    const size = this.#read.choice(fields.get('size'), 'the size', SIZES);
    const blocks = this.#isTrue(fields, 'blocks');
    const common = { ...this.#number(fields), ...this.#common(entry, fields) };
    return action === undefined ? undefined : { id, action, risks, ...texts, ...(size && { size }), ...(blocks && { blocks }), ...common };
  }

  /** Without `name`, its key is its name. */
  #dependency(id: string, entry: Field): DependencyEntry | undefined {
    const fields = this.#fields(entry, ENTRY_KEYS.dependencies);
    if ([...fields.values()].every(isBlank)) return undefined;
    const texts = this.#read.texts(fields, ['name', 'role', 'outage']);
    const usedBy = readUsedBy(fields.get('usedby'), this.#read);
    return { id, name: id, ...texts, ...(usedBy.length > 0 && { usedBy }), ...this.#number(fields), ...this.#common(entry, fields) };
  }

  /** `3`, or the label `R3`. */
  #number(fields: Fields): { readonly number?: number } {
    const text = this.#read.text(fields.get('number'));
    if (text === undefined) return {};
    const number = Number(text.replace(/^[rda]/i, ''));
    if (Number.isSafeInteger(number) && number > 0) return { number };
    this.#read.report(fields.get('number'), `\`number\` must be a whole number from 1, not '${text}'`);
    return {};
  }

  #isTrue(fields: Fields, key: string): boolean {
    return this.#read.choice(fields.get(key.toLowerCase()), `\`${key}\``, BOOLEANS) === 'true';
  }

  /** Undefined while `rating` is blank. */
  #rating(key: string, entry: Field, lines: Map<number, number>): RatingEntry | undefined {
    const guideline = guidelineNumberOf(key);
    if (guideline === undefined) {
      this.#read.report(entry, `'${key}' is not a guideline; use 1 to 10${isItemId(key) ? '. Items go under `answers`' : ''}`);
      return undefined;
    }
    const earlier = lines.get(guideline);
    if (earlier !== undefined) this.#read.report(entry, `guideline ${guideline} is also at line ${earlier}; keep one`);
    lines.set(guideline, this.#tree.lineOf(entry));
    const fields = this.#fieldsOrShorthand(entry, ENTRY_KEYS.guidelines);
    const rating = this.#read.choice(fields.get('rating'), 'the rating', RATINGS);
    const texts = this.#read.texts(fields, ['why', 'holds', 'gaps', 'next']);
    const risks = this.#read.names(fields.get('risks'));
    const common = this.#common(entry, fields);
    return rating && { guideline, rating, ...texts, ...(risks.length > 0 && { risks }), ...this.#knownOutcomes(fields), ...common };
  }

  #itemAnswer(item: string, entry: Field): ItemAnswer | undefined {
    if (!isItemId(item)) {
      this.#read.report(entry, `'${item}' is not an item id such as 4.6${isFingerprint(item) ? '; fingerprints go under `hotspots`' : ''}`);
      return undefined;
    }
    const answer = this.#answer(entry, this.#fieldsOrShorthand(entry, ENTRY_KEYS.answers));
    return answer && { item, ...answer };
  }

  #hotspotAnswer(fingerprint: string, entry: Field): HotspotAnswer | undefined {
    if (!this.#checkFingerprint(fingerprint, entry)) return undefined;
    const fields = this.#fieldsOrShorthand(entry, ENTRY_KEYS.hotspots);
    const also = [...new Set(this.#fingerprints(fields.get('also')))].filter((other) => other !== fingerprint);
    const answer = this.#answer(entry, fields);
    const risk = this.#read.text(fields.get('risk'));
    if (risk !== undefined && answer?.answer !== 'no') this.#read.report(fields.get('risk'), '`risk` needs `answer: no`');
    if (answer === undefined) return undefined;
    for (const member of [fingerprint, ...also]) {
      const earlier = this.#hotspotLines.get(member);
      if (earlier !== undefined) this.#read.report(entry, `hotspot ${member} is also answered at line ${earlier}; keep one answer`);
      this.#hotspotLines.set(member, answer.at.line);
    }
    return { fingerprint, ...answer, ...(risk && { risk }), ...(also.length > 0 && { also }) };
  }

  #fingerprints(field: Field | undefined): readonly string[] {
    return this.#read.elements(field).flatMap((element) => {
      const words =
        this.#read
          .text(element)
          ?.toLowerCase()
          .match(/[^\s,]+/g) ?? [];
      return words.filter((word) => this.#checkFingerprint(word, element));
    });
  }

  #checkFingerprint(text: string, field: Field): boolean {
    if (isFingerprint(text)) return true;
    this.#read.report(field, `'${text}' is not a fingerprint; copy one from \`fallacies check --show hotspots\``);
    return false;
  }

  /** `4.6: no` is short for an entry with only its first key. */
  #fieldsOrShorthand(entry: Field, keys: readonly [string, ...string[]]): Fields {
    return typeof entry.value === 'string' ? new Map([[keys[0], entry]]) : this.#fields(entry, keys);
  }

  /** Undefined while `answer` is blank. */
  #answer(entry: Field, fields: Fields): Answer | undefined {
    const answer = this.#read.choice(fields.get('answer'), 'the answer', ANSWERS);
    const why = this.#read.text(fields.get('why'));
    const expires = this.#read.date(fields.get('expires'));
    const evidence = this.#read.list(fields.get('evidence'));
    const { on, ...common } = this.#common(entry, fields);
    // The file's date can move past an old entry's expiry. That entry has expired; it is not a mistake.
    const expiresBeforeDate = on !== undefined && expires !== undefined && expires < on;
    if (expiresBeforeDate && !isBlank(fields.get('on'))) this.#read.report(fields.get('expires'), `\`expires\` is before \`on\` (${on})`);
    return (
      answer && { answer, ...(why && { why }), ...(on && !expiresBeforeDate && { on }), ...(expires && { expires }), evidence, ...common }
    );
  }

  #risks(field: Field | undefined): readonly RiskEntry[] {
    if (Array.isArray(field?.value)) return this.#read.elements(field).flatMap((entry) => this.#risk(entry) ?? []);
    if (!isBlank(field)) this.#read.report(field, '`risks` must be a list; start each risk with `- title:`');
    return [];
  }

  #risk(entry: Field): RiskEntry | undefined {
    const fields = this.#fields(entry, ENTRY_KEYS.risks);
    if ([...fields.values()].every(isBlank)) return undefined;
    const missing = ['title', 'severity'].filter((key) => isBlank(fields.get(key)));
    if (missing.length > 0) this.#read.report(entry, `this risk needs ${missing.map((key) => `\`${key}\``).join(', ')}`);
    const title = this.#read.text(fields.get('title'));
    const item = this.#read.text(fields.get('item'));
    if (item !== undefined && !isItemId(item)) this.#read.report(fields.get('item'), `'${item}' is not an item id such as 4.6`);
    const severity = this.#read.choice(fields.get('severity'), 'the severity', SEVERITIES);
    const stakes = this.#read.choice(fields.get('stakes'), 'the stakes', STAKES);
    const alsoBy = this.#read.list(fields.get('alsoby')).join(', ');
    const exposure = this.#isTrue(fields, 'exposure');
    const rest = {
      ...this.#guideline(fields.get('guideline')),
      ...this.#number(fields),
      ...this.#read.texts(fields, ['reason', 'fix', 'service']),
      ...(alsoBy && { alsoBy }),
      ...parseOutcome(fields, this.#read, this.#isTrue(fields, 'outcomeProposed')),
      ...this.#common(entry, fields),
    };
    if (title === undefined || severity === undefined) return undefined;
    const id = this.#read.text(fields.get('id')) ?? riskIdOf(title);
    this.#checkRiskId(id, entry);
    return { id, title, ...(item && { item }), severity, ...(stakes && { stakes }), ...(exposure && { exposure }), ...rest };
  }

  #guideline(field: Field | undefined): Pick<RiskEntry, 'guideline'> {
    const text = this.#read.text(field);
    if (text === undefined) return {};
    if (/^(?:[1-9]|10)$/.test(text)) return { guideline: Number(text) };
    this.#read.report(field, `\`guideline\` must be a number from 1 to 10, not '${text}'`);
    return {};
  }

  #checkRiskId(id: string, field: Field): void {
    if (isItemId(id) || isFingerprint(id))
      this.#read.report(field, `'${id}' looks like an item or a fingerprint; give this risk another \`id\``);
    const earlier = this.#risksById.get(id);
    if (earlier !== undefined)
      this.#read.report(field, `the risk at line ${this.#tree.lineOf(earlier)} also has the id '${id}'; give this one another \`id\``);
    this.#risksById.set(id, field);
  }

  /** Undefined while it does not dismiss, cover or assign. */
  #triage(id: string, entry: Field): TriageEntry | undefined {
    const fields = this.#fields(entry, ENTRY_KEYS.triage);
    const dismissed = this.#read.text(fields.get('dismissed'));
    if (dismissed !== undefined && (YES.test(dismissed) || NO.test(dismissed))) {
      this.#read.report(fields.get('dismissed'), `\`dismissed\` takes the reason, not '${dismissed}'; leave it out to keep the risk`);
    }
    const common = this.#common(entry, fields);
    const risk = this.#read.text(fields.get('risk'));
    if ((dismissed ?? risk ?? common.owner ?? common.due ?? common.ticket) === undefined) return undefined;
    return { id, ...(dismissed && { dismissed }), ...(risk && { risk }), ...common };
  }

  #common(entry: Field, fields: Fields): FileEntry & Assignment {
    const owner = this.#read.list(fields.get('owner')).join(', ');
    const due = this.#read.date(fields.get('due'));
    const ticket = this.#read.text(fields.get('ticket'));
    const confirmedBy = this.#read.list(fields.get('confirmedby')).join(', ');
    const places = this.#read.elements(fields.get('places')).flatMap((place) => this.#citation(place) ?? []);
    const proposed = this.#isTrue(fields, 'proposed');
    return {
      ...this.#defaults,
      ...this.#signature(fields),
      ...(owner && { owner }),
      ...(due && { due }),
      ...(ticket && { ticket }),
      ...(confirmedBy && { confirmedBy }),
      ...(places.length > 0 && { places }),
      ...(proposed && { proposed }),
      at: { path: this.#path, line: this.#tree.lineOf(entry), column: 1 },
    };
  }

  #signature(fields: Fields): Signature {
    const by = this.#read.list(fields.get('by')).join(', ');
    const on = this.#read.date(fields.get('on'));
    return { ...(by && { by }), ...(on && { on }) };
  }

  /** `src/db.ts:40` with an optional note after it, or `{ at: src/db.ts:40, note: …, digest: … }`. */
  #citation(place: Field): Citation | undefined {
    const expected = 'write a place as src/db.ts:40, with no space after the colon, or with the keys `at` and `digest`';
    const fields = place.value instanceof Map ? this.#read.mapping(place, expected) : new Map([['at', place]]);
    const text = this.#read.text(fields.get('at'));
    const typed = text === undefined ? undefined : splitNote(text);
    const citation = typed === undefined ? expected : parsePlace(typed.place);
    if (typeof citation === 'string') {
      this.#read.report(place, citation);
      return undefined;
    }
    this.#read.rejectUnknown(fields, ['at', 'note', 'inline', 'digest']);
    const note = [typed?.note, this.#read.text(fields.get('note'))].filter(Boolean).join('; ');
    return { ...citation, ...(note && { note }), ...this.#read.texts(fields, ['inline', 'digest']) };
  }

  #fields(entry: Field, keys: readonly string[]): Fields {
    const fields = this.#read.mapping(entry, `an entry must have the keys ${keys.join(', ')}`);
    this.#read.rejectUnknown(fields, keys);
    return fields;
  }
}

/** Those whose keys name this service, or none, by the rest of the key. */
function fieldsFor(service: string | undefined, fields: Fields): Fields {
  return new Map([...fields].flatMap(([key, field]) => (splitId(key).service === service ? [[splitId(key).id, field]] : [])));
}

function isBlank(field: Field | undefined): boolean {
  return field === undefined || (typeof field.value === 'string' && field.value.trim() === '');
}
