/** The one way in which requests become edits of the answers file. */
import type { AnswersFile } from '../../model/review.ts';
import { resolveReferences, storedEntries, type EntryEdit } from '../index.ts';
import { applyBatch } from './apply-batch.ts';
import type { Change, Context } from './apply-request.ts';
import { findDisplaced, refiled, refiledRequest } from './displaced.ts';
import { editsBetween, keyOf, type Entry } from './entries.ts';
import type { Malformed, Request } from './request.ts';
import { inFile, inScope } from './scope.ts';

export interface Plan {
  readonly requests: readonly (Request | Malformed)[];
  /** Takes the entries after the requests, and adds what is to be written with them. */
  readonly finish?: (entries: readonly Entry[]) => readonly Entry[];
}

interface RecordChange extends Pick<Plan, 'requests'> {
  readonly changes: readonly Change[];
  readonly edits: readonly EntryEdit[];
}

/** Throws an `InputError` if any request is refused. */
export function changeRecord(file: AnswersFile, planFor: (entries: readonly Entry[]) => Plan, context: Context): RecordChange {
  const service = context.serviceReview?.service;
  const before = inScope(storedEntries(resolveReferences(file)), service);
  const plan = planFor(before);
  const { moves, context: today } = findDisplaced(before, context);
  const requests = plan.requests.map((request) => ('error' in request ? request : refiledRequest(request, moves)));
  const stored = before.map((entry) => refiled(entry, moves));
  const { entries, changes, retired, origins } = applyBatch(stored, requests, today, file.retired);
  const edits = editsBetween(before, plan.finish?.(entries) ?? entries).map((edit) => ({
    ...edit,
    retires: retired.get(keyOf(edit)) ?? [],
    origin: origins.get(keyOf(edit)),
  }));
  return { requests: plan.requests, changes, edits: inFile(edits, service) };
}
