// Names that mark a lock as a leader election.
import { heuristic } from './define.ts';

export const LEADER_WORD = heuristic(
  /lead(er|ing)|elect(ed|ion)|(is|am|become|the)_?(primary|master|(current|active|main|primary|master)_?(instance|node|worker|process|server|scheduler|replica|pod))$|establish_?(primary|master)|coordinator$/i,
  ['isLeader', 'becomePrimary'],
  ['primaryKey'],
);
export const LEADER_CHECK_VERB = heuristic(
  /^[_#]*(try)?(to)?(is|am|check|ensure|become|acquire|claim|elect|establish|take|attempt|run)/i,
  ['isLeader', 'tryBecomeLeader'],
  ['notifyLeader'],
);
export const LEADER_FLAG = heuristic(/^[_#]*((is|am)_?(leader|master|primary)|(is)?leading)$/i, ['isLeader'], ['leaderAddress']);
export const LEADER_WRAPPER = heuristic(/with|as(?=[A-Z])|If/, ['runIfLeader'], ['isLeader']);
export const BECOME_LEADER = heuristic(
  /^[_#]*(try|attempt)?(to)?(become|acquire|claim|elect|take)(the)?(leader(ship)?|primary|master)(lock|lease|role)?$/i,
  ['tryBecomeLeader', 'acquireLeadership'],
  ['isLeader'],
);
export const ELECT_VERB = heuristic(/^elect(?=[A-Z]|$)/, ['electReporter'], ['electron']);
export const STEP_DOWN_CALL = heuristic(/^(del|unlock|release)/i, ['release', 'del'], ['extend']);
export const START_WORK_METHOD = heuristic(/^(start|run|consume|schedule|scheduleJob|resume)$/, ['consume', 'start'], ['stop']);
export const STOP_WORK_CALL = heuristic(/^(clear|stop|exit|abort|cancel|pause|close|disconnect|emit)/, ['clearInterval'], ['start']);
export const LOCK_CLASS = heuristic(/lock|mutex|semaphore/i, ['RedisLock'], ['Scheduler']);
export const SCHEDULE_DECORATOR = heuristic(/^(Interval|Cron|Timeout|Schedule)$/, ['Cron'], ['Get']);

/** `LeaderBoard`, `SelectionService`, `bulletin`. */
const lookalikes = /leader_?boards?|(?:se|pre|re)-?(?:col)?lect\w*|bullet\w*|head(?:er|ing)s?/gi;

/** Whether the name is about leadership, ignoring words that only look so. */
export function mentionsLeader(name: string): boolean {
  return LEADER_WORD.test(name.replace(lookalikes, ''));
}

/** Whether a function is named for electing a leader: `tryBecomeLeader`, `acquireLeadership`. */
export function isElectionName(name: string): boolean {
  return BECOME_LEADER.test(name);
}
