/** The questions of the opening page. */
import type { MeetingQuestion, Review } from '../../../checklist/index.ts';
import type { ListItem, Markup } from './markup.ts';

export const MEETING = 'Ask in the meeting';

export function meetingItems({ meeting = [] }: Review, markup: Markup): readonly ListItem[] {
  return meeting.map((asked) => ({
    content: `${markup.strong(asked.what)} ${markup.text(asked.question)}<br>${placesLine(asked, markup)}`,
  }));
}

/** The hotspot's place, that of its write if it is another, and the id that `fallacies answer` takes. */
export function placesLine({ at, write, id }: MeetingQuestion, { place, code }: Pick<Markup, 'place' | 'code'>): string {
  const isElsewhere = write !== undefined && (write.path !== at.path || write.line !== at.line);
  return [place(at), ...(isElsewhere ? [`write at ${place(write)}`] : []), `id ${code(id)}`].join(', ');
}
