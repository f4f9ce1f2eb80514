import type { Assignment } from '../model/review.ts';

export function assignmentOf({ owner, due }: Assignment): Assignment {
  return { ...(owner !== undefined && { owner }), ...(due !== undefined && { due }) };
}
