import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, fill, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { FileSites, Note, PublishSite, UnfinishedWork } from '../../src/link/program-facts.ts';

export type MessageId = 'floating' | 'leftRunning' | 'afterResponse' | 'logger';

const DOUBTS = {
  effect: 'cannot tell whether the work that is left running sends or writes anything',
  promise: 'cannot tell whether the client finishes this call before the function stops',
  streaming: 'cannot tell whether the streamed response outlasts this call',
};

const { inForEach, cannotWait, beforeReturn, passOn } = cures.awaitSend.variants;
const AWAIT_PUBLISH = { forEach: inForEach, timer: cannotWait, synchronous: cannotWait };
const IN_TIMER: Note = {
  tag: 'in timer',
  text: 'The timer may never fire once the function has answered, so make the delay part of that promise.',
};

export default defineRule<object, MessageId>({
  id: 'no-floating-publish',
  description: 'Require the promise of a publish or enqueue to be awaited, returned or caught.',
  question: 'Is every failed publish noticed?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['1.5'],
  messages: {
    floating: {
      what: '`{callee}` publishes to {broker}, and nothing waits for the result.',
      why: 'If the publish fails, the message is lost after the caller has moved on, and the rejection is unhandled.',
      fix: '{advice}',
    },
    leftRunning: {
      what: '`{callee}` may still be running when the {platform} function stops.',
      why: 'Once the function has answered, its unfinished work can be lost, and no `.catch` runs.',
      fix: '{advice}',
    },
    logger: {
      what: '`{callee}` sends logs, and its callers on {platform} do not wait.',
      why: 'The platform may stop a function once it has answered, so the last entries can be lost.',
      fix: cures.awaitSend.variants.flush,
    },
    afterResponse: {
      what: '`{callee}` starts after the {platform} function has answered.',
      why: 'The platform may stop the function once it has answered, even if the handler is still waiting.',
      fix: '{advice}',
    },
  },
  judge: judgeFile,
});

/** One verdict for each call. A dropped publish is a finding on any platform, and keeps its range. */
function judgeFile({ publishPromises, unfinishedWork }: FileSites): readonly SiteVerdict<MessageId>[] {
  const remaining = new Map(unfinishedWork.map((work) => [work.location.start.offset, work]));
  const verdicts = publishPromises.map((publish) => {
    const { location, result } = publish;
    const work = remaining.get(location.start.offset);
    remaining.delete(location.start.offset);
    return work === undefined || (result === 'dropped' && work.doubt !== undefined) ? judge(publish) : judgeWork({ ...work, location });
  });
  return [...verdicts, ...[...remaining.values()].map(judgeWork)];
}

function judgeWork(work: UnfinishedWork): SiteVerdict<MessageId> {
  const { location, callee, platform, entry, keepAlive, afterResponse, path, doubt, logger, noWait } = work;
  if (doubt !== undefined) return unknown(location, { reason: DOUBTS[doubt] });
  if (logger === true) return breaks(location, 'logger', { callee, platform }, { related: path, severity: 'medium' });
  // Awaiting puts the send into the response time, which can reveal whether an account exists.
  const awaited = noWait === 'forEach' && !afterResponse ? inForEach : beforeReturn;
  const advice = keepAlive === undefined ? awaited : fill(cures.awaitSend.variants.keepAlive, { keepAlive });
  const notes = keepAlive !== undefined && noWait === 'timer' && !afterResponse ? [IN_TIMER] : [];
  return breaks(
    location,
    afterResponse ? 'afterResponse' : 'leftRunning',
    { callee, platform, advice },
    {
      notes,
      related: [...path, { location: entry, message: `runs on ${platform}` }],
      cause: path.at(-1)?.location,
      yieldsTo: { rules: ['no-early-ack'], at: [location] },
    },
  );
}

function judge({ location, callee, broker, result, path, unobserved, noWait, stuckAt }: PublishSite): SiteVerdict<MessageId> {
  if (result === 'dropped') {
    const cure = noWait === undefined ? cures.awaitSend.fix : AWAIT_PUBLISH[noWait];
    const advice = stuckAt ? `${fill(passOn, { place: `${stuckAt.path}:${String(stuckAt.start.line)}` })} ${cure}` : cure;
    return breaks(
      location,
      'floating',
      { callee, broker, advice },
      { related: path, cause: path.at(-1)?.location, yieldsTo: { rules: ['no-early-ack'], at: [location] } },
    );
  }
  if (result === 'unconfirmed') return notApplicable(location, 'this call returns no confirmation of delivery');
  if (result === 'used' && unobserved === true) return unknown(location, { reason: 'cannot tell whether anything waits for the promise' });
  if (unobserved === true) return unknown(location, { reason: 'the callback ignores the error' });
  return holds(location, result === 'caught' ? 'a failure is handled' : 'the promise is used');
}
