/** The questions that the analysis puts to the meeting. */
import type { MeetingQuestion, Review } from '../../../../checklist/index.ts';
import type { Markup, Section } from '../markup.ts';

type Asked = Pick<MeetingQuestion, 'what' | 'question' | 'at' | 'write'> & { readonly id?: string };

/** The open hotspots, then the queues whose work was not seen. */
export function meetingPart({ meeting = [], unseenWork = [] }: Review, markup: Markup): Section {
  const items = [...meeting, ...unseenWork].map((asked) => ({
    content: `${markup.strong(asked.what)} ${markup.text(asked.question)}${markup.lineBreak}${placesLine(asked, markup)}`,
  }));
  return { id: 'meeting', title: 'Ask in the meeting', blocks: [markup.list(items)] };
}

/** The question's place, that of its write if it is another, and a hotspot's id that `fallacies answer` takes. */
function placesLine({ at, write, id }: Asked, { place, code }: Markup): string {
  const isElsewhere = write !== undefined && (write.path !== at.path || write.line !== at.line);
  return [place(at), ...(isElsewhere ? [`write at ${place(write)}`] : []), ...(id === undefined ? [] : [`id ${code(id)}`])].join(', ');
}
