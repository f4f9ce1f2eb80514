import type { Guideline } from './item.ts';

export const noWallClock: Guideline = {
  number: 4,
  title: 'Never rely on the wall clock for correctness',
  question: "Can a clock's skew, tie or value change an outcome?",
  items: [
    {
      id: '4.1',
      title: 'No ordering between nodes by timestamp',
      question: 'Are events from different machines put in order without comparing their timestamps?',
      subject: 'clock',
      rules: [
        { rule: 'no-wall-clock-ordering', decides: ['order', 'watermark', 'none'], passesOn: 'event-order' },
        { rule: 'no-wall-clock-ordering', decides: ['last-write-wins'], againstOnly: true },
      ],
      scope: { appliesWith: ['clock-based decision', 'incoming event'] },
    },
    {
      id: '4.2',
      title: 'No last-write-wins by clock',
      question: 'When two writes to a record conflict, is the winner chosen by something other than the later timestamp?',
      subject: 'clock',
      rules: [{ rule: 'no-wall-clock-ordering', decides: ['last-write-wins'] }],
      scope: { appliesWith: ['incoming event', 'comparison of update times'] },
    },
    {
      id: '4.3',
      title: 'Ids, versions and epochs are not clock readings',
      question: 'Are ids and version numbers made without the current time, which can repeat or go back?',
      subject: 'clock',
      rules: [{ rule: 'no-wall-clock-ordering', decides: ['version'] }, { rule: 'no-wall-clock-id' }],
      scope: { appliesWith: ['clock reading in a name'], looksFor: 'clock readings in ids and versions' },
    },
    {
      id: '4.4',
      title: 'Durations that affect behaviour use a monotonic clock',
      question: 'Do timeouts and intervals measure elapsed time with a monotonic clock, such as performance.now()?',
      subject: 'clock',
      rules: [{ rule: 'no-wall-clock-duration' }],
      lean: 'wall-clock-durations',
      open: {
        question: 'Which timeouts, budgets and intervals would misfire if the clock were set back by an hour?',
        lookAt: 'Differences of Date.now() that are compared with a limit.',
      },
    },
    {
      id: '4.5',
      title: 'No lease judged by the local clock',
      question: "Is the expiry of a lock judged by the database's clock, rather than by each instance's own?",
      subject: 'clock',
      rules: [{ rule: 'no-wall-clock-lease' }],
      scope: { appliesWith: ['stored lease'] },
    },
    {
      id: '4.6',
      title: 'Logical clocks or versions where causality matters',
      question: 'Do versions or sequence numbers order the updates that can conflict?',
      rules: [
        { rule: 'no-wall-clock-ordering', decides: ['order', 'last-write-wins', 'version', 'watermark'] },
        { rule: 'no-stale-event-write', againstOnly: true },
      ],
      check: 'logicalClocks',
      needsPerson: true,
      open: {
        question: 'Where does the order of events matter, and what guarantees it?',
        lookAt: 'Event handlers, replication and conflict resolution; version columns and sequence numbers.',
      },
    },
  ],
};
