/** The questions of the opening page. */
import type { MeetingQuestion, Review } from '../../../checklist/index.ts';
import type { ListItem, Markup } from './markup.ts';

export const MEETING = 'Ask in the meeting';

type Asked = Pick<MeetingQuestion, 'what' | 'question' | 'at' | 'write'> & { readonly id?: string };

/** The open hotspots, then the queues whose work was not seen. */
export function askedInMeeting({ meeting = [], unseenWork = [] }: Review): readonly Asked[] {
  return [...meeting, ...unseenWork];
}

export function meetingItems(review: Review, markup: Markup): readonly ListItem[] {
  return askedInMeeting(review).map((asked) => ({
    content: `${markup.strong(asked.what)} ${markup.text(asked.question)}<br>${placesLine(asked, markup)}`,
  }));
}

/** The question's place, that of its write if it is another, and a hotspot's id that `fallacies answer` takes. */
export function placesLine({ at, write, id }: Asked, { place, code }: Pick<Markup, 'place' | 'code'>): string {
  const isElsewhere = write !== undefined && (write.path !== at.path || write.line !== at.line);
  return [place(at), ...(isElsewhere ? [`write at ${place(write)}`] : []), ...(id === undefined ? [] : [`id ${code(id)}`])].join(', ');
}
