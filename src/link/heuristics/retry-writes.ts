// Names of operations that take effect again when they are repeated.
import { heuristic } from './define.ts';

export const INCREMENT_METHOD = heuristic(/^(in|de)crement$/, ['increment', 'decrement'], ['update']);
export const BULK_METHOD = heuristic(/Many$|^bulk/, ['createMany', 'bulkCreate'], ['create']);
export const BULK_PATH = heuristic(/\/(batch|bulk)\/?$/, ['/orders/batch'], ['/batch/orders']);
export const GENERIC_REQUEST_METHOD = heuristic(/^(post|request)$/, ['post', 'request'], ['postMessage']);
export const ADMIN_PREFIX = heuristic(/^admin/i, ['AdminCreateUser'], ['createAdmin']);
export const SEND_METHOD = heuristic(/^(send|post)/i, ['sendEmail', 'postMessage'], ['create']);
export const COSTLY_WORD = heuristic(/^(?:order|usage|e?mail|sms)s?$/, ['order', 'emails'], ['metrics']);
export const ADDITIVE_NAME = heuristic(
  /^[_#$]*(add|append|push|insert|create|incr(ement|ease)?|decr(ement|ease)?|credit|debit|charge|deposit|withdraw|top_?up|inc)(?![a-z])/i,
  ['increment', '$push'],
  ['address'],
);
export const CREATING_METHOD = heuristic(
  /^(create|send|post|publish|charge|transfer|refund)(?!Request|Command|Or[A-Z]|IfNot|\w*(Connection|Client|Channel|Pool|Transaction|Stream|Context|Page|Worker|Instance)$)[A-Z]/,
  ['createRoom', 'sendMail'],
  ['createClient', 'createOrUpdate'],
);
export const MESSAGE_NOUN = heuristic(
  /^(message|e?mail|letter|receipt|reminder|invitation|invite|alert|comment|reply)s?$/,
  ['email', 'comments'],
  ['bid'],
);
export const ORDER_NOUN = heuristic(/^(?:order|purchase|invoice|booking|reservation|shipment)s?$/i, ['orders'], ['events']);
export const DELIVERY_NOUN = heuristic(/^(webhooks?|hooks|notifications?|sms)$/, ['webhook', 'sms'], ['hook']);
/** Words in the name of a function that sends whatever it is passed. */
export const TRANSPORT_WORD = heuristic(
  /^(send|post|axios|got|ky|do|run|make|try|attempt|once|with|retry|retries|backoff|timeout|json|data|body|payload|form|file|raw|internal|rpc|command|chunk|to|fn|work|task|operation|action|handler)$/,
  ['send', 'json'],
  ['order'],
);
export const GENERIC_REQUEST_NAME = heuristic(
  /[rR]equest|[fF]etch|[cC]all(?![a-z])|[aA]pi(?![a-z])|[hH]ttp|[iI]nvoke|[eE]xecute|^[_#]*(post|put|patch|send|do|run)$/,
  ['request', 'callApi'],
  ['sendInvoice'],
);
export const WORD_BEFORE_VERB = heuristic(/^(or|and|batch|bulk)$/, ['or', 'bulk'], ['last']);
export const COMMAND_SUFFIX = heuristic(/Command$/, ['SendEmailCommand'], ['CommandBus']);
export const LAUNCH_METHOD = heuristic(/^(invoke|runTask|runInstances)$/i, ['invoke', 'runTask'], ['runQuery']);
/** Captures the method. */
export const RPC_PATH_SEGMENT = heuristic(/^[a-z][\w.]*\.(?!json$|xml$|php$|aspx?$|x$)([a-z]\w+)$/, ['chat.postMessage'], ['orders.json']);
export const FORWARDING_VERB = heuristic(/^[_#]*(send|post|dispatch|submit)/, ['send', 'dispatchEvent'], ['createOrder']);
export const PROTOCOL_VERB = heuristic(/^(get|head|options|put|patch|post|delete|query|mutation)$/i, ['POST', 'mutation'], ['getUser']);
export const BODY_OPTION = heuristic(/^(body|data|json|payload)$/, ['body', 'json'], ['headers']);
/** An id in such a field identifies a row or its owner, not the write. */
export const REFERENCE_FIELD = heuristic(
  /^(headers|where|filter|connect|select|include|author|owner|user|assignee|project|parent|channel|recipient|sender|from|to)$/,
  ['where', 'owner'],
  ['data'],
);
export const RECIPIENT_FIELD = heuristic(/^(to|recipients?|phone(_?number)?)$/i, ['to', 'phoneNumber'], ['total']);
/** Not `text`: a translation has `to` and `text` too. */
export const MESSAGE_CONTENT_FIELD = heuristic(/^(subject|message|template(_?id)?)$/i, ['subject', 'templateId'], ['text']);
/** The request examines a payment or message without carrying it out. */
export const ASSESSMENT_WORD = heuristic(
  /^(fraud|risk|spam|score|assess|tax|fee|quote|convert|eligibility|installment|method|option|render|translate)s?$/,
  ['risk', 'fees'],
  ['settle'],
);
