// Names by which a consumer sends a failed message back to its queue.
import { heuristic } from './define.ts';

export const SOURCE_OPTION = heuristic(/^(queue|queueUrl|topics?|routingKey)$/i, ['queue', 'topics'], ['exchange']);
export const CONSUME_METHOD = heuristic(/^(consume|subscribe|run)$/, ['consume', 'subscribe'], ['publish']);
export const MICROSERVICE_FACTORY = heuristic(/^(connect|create)Microservice$/, ['connectMicroservice'], ['startAllMicroservices']);
export const SETTING_GETTER = heuristic(/^get(OrThrow)?$/, ['get', 'getOrThrow'], ['getQueue']);
export const ATTEMPT_MENTION = heuristic(/attempt|retr/i, ['attempt', 'retries'], ['delay']);
export const PUBLISH_METHOD = heuristic(
  /^(publish|sendToQueue|send|sendMessage|produce|[lr]push|add|enqueue)$/,
  ['publish', 'sendToQueue'],
  ['sendMail'],
);
export const RECEIVED_MESSAGE = heuristic(
  /^(orig(inal)?)?_?(msg|message|job|task|delivery|record|event)$/i,
  ['message', 'originalMsg'],
  ['reply'],
);
/** A queue from which a message comes back later or never. */
export const SIDE_QUEUE = heuristic(
  /dead|dlq|dlx|fail|error|retr(y|ies)|delay|later|park|poison/i,
  ['orders.dlq', 'retryQueue'],
  ['orders'],
);
export const DELAY_OPTION = heuristic(/delay|expiration|ttl|schedul|available|visib/i, ['delay', 'DelaySeconds'], ['priority']);
export const ACK_METHOD = heuristic(/^(ack|acknowledge)$/, ['ack'], ['nack']);
export const DESTINATION_OPTION = heuristic(/^(topic|queue|queueUrl|exchange|routingKey)$/i, ['topic', 'QueueUrl'], ['key']);
