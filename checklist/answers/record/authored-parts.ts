/** Splits an entry into what each person said. The import's conflicts and the page's both name these parts. */
import type { Signature } from '../../model/page-record.ts';
import type { Citation } from '../../model/review.ts';
import { namesFinding, type EntryValues } from '../index.ts';
import { dismissedLines } from './dismissed-lines.ts';
import { entryOf, recordedIds, type Entry } from './entries.ts';
import { stateOf, subjectOf, subjectOfField, writersIn, type WriterFinder } from './save-history.ts';
import { coveringRiskOf, hashOfText, saidBy, type Seen } from './seen.ts';

export interface Part extends Signature {
  /** In the keys of a saved answer. */
  readonly said: EntryValues;
  /** Of a dismissed line. */
  readonly place?: Citation;
}

export class Authors {
  readonly writerOf: WriterFinder;
  readonly #entries: readonly Entry[];
  readonly #service: string | undefined;

  constructor(entries: readonly Entry[], service: string | undefined) {
    this.writerOf = writersIn(entries, service);
    this.#entries = entries;
    this.#service = service;
  }

  /** A hotspot that a risk covers has the parts of that risk. */
  partsOf(entry: Entry): readonly Part[] {
    const risk = entry.section === 'hotspots' ? coveringRiskOf(entry, this.#entries) : undefined;
    if (risk !== undefined) return this.partsOf(risk);
    if (entry.section === 'risks') return this.#partsOfRisk(entry);
    if (entry.section === 'triage') return this.#partsOfTriage(entry);
    return [{ said: saidBy(entry, this.#entries), by: entry.values.by, on: entry.values.on }];
  }

  /** A risk's entry does not name whoever assigned it, so only the notes of an import can. */
  #partsOfRisk({ section, id, values }: Entry): readonly Part[] {
    const { title, severity, reason, by, on, outcome, why, expires, outcomeBy, outcomeOn } = values;
    const places = this.#entries.flatMap((entry) => (entry.section === 'hotspots' && entry.values.risk === id ? recordedIds(entry) : []));
    const subjects = [this.#subjectOf(section, id), ...places.map((place) => this.#subjectOf('hotspots', place))];
    return [
      { said: entryOf(section, id, { title, severity, reason }).values, by, on },
      ...(outcome ? [{ said: entryOf(section, id, { outcome, why, expires }).values, by: outcomeBy, on: outcomeOn }] : []),
      ...this.#assignments(values, subjects, {}),
    ];
  }

  /** The entry is signed by all who dismissed a line, or else by the last who assigned it. */
  #partsOfTriage({ section, id, values }: Entry): readonly Part[] {
    const { dismissed, risk, by, on } = values;
    const lines = (namesFinding(id) ? [] : dismissedLines(values)).map(({ place, reason }): Part => {
      const said = { dismissed: reason };
      const subject = this.#subjectOf(section, id, { part: 'lines', sites: [place] });
      return { said, place, by, on, ...this.writerOf(subject, stateOf([entryOf(section, id, said)], [])) };
    });
    const isJudged = (dismissed ?? risk) !== undefined;
    const whole = isJudged && lines.length === 0 ? [{ said: entryOf(section, id, { dismissed, risk }).values, by, on }] : [];
    return [...lines, ...whole, ...this.#assignments(values, [this.#subjectOf(section, id)], isJudged ? {} : { by, on })];
  }

  /** `signature` is that of the entry, which stands for a field unless its signer is known to have given only the other. */
  #assignments(values: EntryValues, subjects: readonly string[], signature: Signature): readonly Part[] {
    const given = (['owner', 'due'] as const).flatMap((key) => {
      const text = values[key];
      const [writer] = subjects.flatMap((subject) => this.writerOf(subjectOfField(subject, key), hashOfText(text)) ?? []);
      return text === undefined ? [] : { said: { [key]: text }, writer };
    });
    const otherwise = given.some(({ writer }) => writer !== undefined && writer.by === signature.by) ? {} : signature;
    return given.map(({ said, writer = otherwise }) => ({ said, ...writer }));
  }

  #subjectOf(section: Entry['section'], id: string, more?: Pick<Seen, 'part' | 'sites'>): string {
    return subjectOf({ section, ids: [id], answers: [], ...more }, this.#service);
  }
}
