/** The writes and severity of a finding in an unsaved text. The baseline compares them, so they must agree with those that `check` sees. */
import type { Judgement } from '../../../rules/shared/core/finding.ts';
import { writesOf } from '../../engine/index.ts';
import type { Location, Related } from '../../link/index.ts';

type Relocate = (location: Location) => Location | undefined;

/** The results for the saved text. */
interface Saved {
  readonly inProgram: readonly Judgement[];
  readonly locally: readonly Judgement[];
  readonly relocate: Relocate;
}

/** The writes of a saved judgement that the edit has left, at their new places. */
export function writesAfterEdit(judgement: Judgement, relocate: Relocate): readonly Related[] {
  return writesOf(judgement).flatMap((write) => {
    const location = write.location.path === judgement.location.path ? relocate(write.location) : write.location;
    return location === undefined ? [] : { ...write, location };
  });
}

/** A local judgement of the edited text, with the writes that only the whole program sees, and without those that it rules out. */
export function withWritesOfProgram(current: Judgement, { inProgram, locally, relocate }: Saved): Judgement {
  if (writesOf(current).length === 0) return current;
  const savedWrites = (judgements: readonly Judgement[]): readonly Related[] =>
    savedAs(current, judgements, relocate).flatMap((judgement) => writesAfterEdit(judgement, relocate));
  const [ofProgram, ofFile] = [savedWrites(inProgram), savedWrites(locally)];
  const kept = except(current.related, except(ofFile, ofProgram));
  return { ...current, related: [...kept, ...except(ofProgram, [...ofFile, ...writesOf(current)])] };
}

/** Only the callers may show that a retry runs once, at start-up. So the whole program's severity holds until the edit changes the local one. */
export function withSeverityOfProgram(current: Judgement, { inProgram, locally, relocate }: Saved): Judgement {
  const [[ofProgram], [ofFile]] = [savedAs(current, inProgram, relocate), savedAs(current, locally, relocate)];
  const own = (judgement: Judgement | undefined): Judgement['severity'] => judgement?.ownSeverity ?? judgement?.severity;
  const ownSeverity = own(ofFile) === own(current) ? own(ofProgram) : undefined;
  return ownSeverity === undefined ? current : { ...current, ownSeverity };
}

function savedAs(current: Judgement, saved: readonly Judgement[], relocate: Relocate): readonly Judgement[] {
  return saved.filter(({ rule, location }) => rule === current.rule && relocate(location)?.start.offset === current.location.start.offset);
}

function except(places: readonly Related[], others: readonly Related[]): readonly Related[] {
  return places.filter(({ location: a }) => !others.some(({ location: b }) => a.path === b.path && a.start.offset === b.start.offset));
}
