/** Decides whether a comment gives a reason to ignore the error: `// best effort` does, `// ignore errors` does not. */
import {
  BEST_EFFORT_COMMENT,
  CARRY_ON_COMMENT,
  COMMENTED_OUT_CALL,
  EMPTY_COMMENT,
  EXPECTED_ERROR_COMMENT,
  REASON_MARKER,
  RECOVERY_COMMENT,
  RESTATING_COMMENT,
  UNIMPORTANT_COMMENT,
} from '../../../link/heuristics/index.ts';

/** A comment with more characters than this is taken as an explanation. */
const LONG_COMMENT = 200;
const NON_REASONS = [EMPTY_COMMENT, CARRY_ON_COMMENT, UNIMPORTANT_COMMENT, EXPECTED_ERROR_COMMENT];

export function commentGivesReason(comment: string | undefined): boolean {
  if (comment === undefined) return false;
  const isCommentedOutCode = COMMENTED_OUT_CALL.test(comment) && /[);]\s*$/.test(comment);
  if (isCommentedOutCode) return false;
  if (comment.length > LONG_COMMENT || RECOVERY_COMMENT.test(comment) || BEST_EFFORT_COMMENT.test(comment)) return true;
  const isQuestion = /\?\W*$/.test(comment);
  if (isQuestion || NON_REASONS.some((pattern) => pattern.test(comment))) return false;
  return !RESTATING_COMMENT.test(comment) || REASON_MARKER.test(comment);
}
