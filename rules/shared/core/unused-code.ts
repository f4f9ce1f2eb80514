/** What is said of a fault in code that no server code uses. It is a finding if nothing else uses that code either. */
import { whatOf, wordsOf } from '../advice/message-parts.ts';
import type { Judgement } from './finding.ts';

const USERS = { browser: 'browser code', dead: 'code that never runs in production', test: 'tests', tooling: 'scripts or tools' } as const;

/** Who uses code that no server runs. */
export type OtherUser = keyof typeof USERS;

/** A judgement that breaks, in code that no server code uses. */
export interface UnusedFault extends Judgement {
  /** Empty if nothing at all uses it. */
  readonly usedBy: readonly OtherUser[];
}

export const UNUSED_CODE_QUESTION = 'Is it true that no server runs this code?';

const NOT_USED_YET = 'No use of this code was found, but a framework or plug-in may call it.';

/** The fault does no harm until the code is called, so it is at most medium. */
export function notUsedYet(judgement: Judgement): Judgement {
  const { message, notes = [], tags = [] } = wordsOf(judgement);
  return {
    ...(judgement.severity && { ownSeverity: judgement.severity }),
    ...judgement,
    severity: judgement.severity === 'low' ? 'low' : 'medium',
    message: `${message} ${NOT_USED_YET}`,
    notes: [...notes, NOT_USED_YET],
    tags: [...tags, 'unused'],
    unused: true,
  };
}

export function unusedCodeQuestion(fault: UnusedFault): string {
  const users = new Intl.ListFormat('en').format(fault.usedBy.map((user) => USERS[user]));
  const seen = users === '' ? NOT_USED_YET : `It seems to be used only by ${users}.`;
  return `${whatOf(fault)} ${seen} ${UNUSED_CODE_QUESTION}`;
}
