/** Names around scheduled work. All patterns take `spacedWords`. */
import { heuristic } from './define.ts';

export const LEADER_TEST = heuristic(/ (is|am|has) (i )?leader(ship)? $/, [' is leader ', ' has leadership '], [' leader board ']);

export const SINGLE_RUNNER_WORDS = heuristic(
  / (lock|redlock|lease|leader|leadership|claim|exclusive|singleton|dedupe?) /,
  [' with lock ', ' claim due '],
  [' block ', ' clock '],
);

/** A setting that can differ between instances. */
export const INSTANCE_SETTING = heuristic(
  / (env|argv|config|conf|nconf|enabled?|disabled?|primary|master|hostname|instance) /,
  [' cron enabled ', ' is primary '],
  [' running '],
);

export const PER_PROCESS_WORK = heuristic(
  / (flush|heartbeats?|heart beat|keepalive|keep alive|ping|metrics?|telemetry|health|healthcheck) /,
  [' send heartbeat ', ' flush '],
  [' send report ', ' shipping '],
);

export const PROCESS_IDENTITY = heuristic(
  /^ (pid|hostname|uptime|(memory|cpu) usage|(instance|pod|worker) (id|name)) $/,
  [' pid ', ' instance id '],
  [' order id '],
);

export const DEDUPLICATION_OPTION = heuristic(
  /^ (job id|singleton key|job key|deduplication|message deduplication id|idempotency key) $/,
  [' job id '],
  [' user id '],
);

/** A method or command, as written, that takes the next items of a queue. */
export const QUEUE_RECEIVE = heuristic(
  /^(b?[lr]pop(lpush)?|b?lmove|b?lmpop|b?zpopmin|xread(group)?|receiveMessage(s|Command)?)$/i,
  ['brPop', 'xreadgroup', 'ReceiveMessageCommand'],
  ['pop', 'lpush'],
);

/** Redis commands, as written, that read and remove the items of a queue in two steps. */
export const QUEUE_RANGE = heuristic(/^[lz]range(?:byscore)?(?:withscores)?$/i, ['lRange', 'zrangebyscore'], ['getrange']);
export const QUEUE_REMOVE = heuristic(/^(?:[lz]rem|ltrim|zremrangebyscore)$/i, ['lRem', 'zrem'], ['srem']);

/** An event name, as written, whose listener runs for each client or message. */
export const PER_CLIENT_EVENT = heuristic(/^(connection|message|request|upgrade|data)$/, ['connection'], ['ready', 'open']);
