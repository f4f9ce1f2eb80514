/** The one way in which requests become edits of the answers file. */
import { isDeepStrictEqual } from 'node:util';
import type { AnswersFile } from '../../../checklist/index.ts';
import { resolveReferences, storedEntries, type EntryEdit } from '../index.ts';
import { applyBatch } from './apply-batch.ts';
import type { Change, Context } from './apply-request.ts';
import { refileDisplaced } from './displaced.ts';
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
  const refiled = refileDisplaced(before, context);
  const requests = plan.requests.map((request) => {
    if ('error' in request || request.shown === undefined || refiled.entries === before) return request;
    const { shown } = request;
    const index = before.findIndex((entry) => keyOf(entry) === keyOf(shown) && isDeepStrictEqual(entry.values, shown.values));
    return { ...request, shown: refiled.entries[index] ?? shown };
  });
  const { entries, changes, retired } = applyBatch(refiled.entries, requests, refiled.context, file.retired);
  const edits = editsBetween(before, plan.finish?.(entries) ?? entries).map((edit) => ({
    ...edit,
    retires: retired.get(keyOf(edit)) ?? [],
  }));
  return { requests: plan.requests, changes, edits: inFile(edits, service) };
}
