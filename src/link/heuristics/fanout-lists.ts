// What the name of a list says about its length.
import { heuristic } from './define.ts';

/** In snake case, the people or files of one thing; captures which. */
export const PEOPLE_OR_FILES = heuristic(
  /(?:^|_)(user|member|recipient|employee|contact|subscriber|follower|watcher|participant|attendee|contributor|student|patient|attachment|file)(?:s|_ids)(?:_(?:to|with|without|for|of|in|by)_|$)/,
  ['team_members'],
  ['member_count'],
);
/** In snake case, those with a role, of one address or of one message. */
export const FEW_PEOPLE_OR_FILES = heuristic(
  /admin|owner|manager|moderator|message|comment|(^|_)e?mail_|set_members|by_\w*(email|token|phone|device|name|ids|keys)/,
  ['admin_users'],
  ['team_members'],
);
/** Reads a list. */
export const LIST_READ_VERB = heuristic(/^(get|find|list|fetch|load|select|query)/, ['find_members'], ['add_members']);
/** The number of pages. */
export const PAGE_COUNT = heuristic(/^((total|num|number_?of)_?pages?|pages?_?(count|total))$/i, ['totalPages'], ['pageSize']);
/** The number of items on all pages. */
export const TOTAL_COUNT = heuristic(/(^|[-_])(total|count)|(total|count)$/i, ['x-total-count'], ['length']);
/** A table that grows with use. */
export const GROWING_TABLE = heuristic(
  /(^|[a-z_])(member|user|employee|customer|contact|lead|subscriber|patient|student|attachment|document|file|upload|asset|order|invoice|product|ticket|issue|task|post|message|conversation|booking|device|monitor|link)s?_?(repository|repo|model|table)?$/i,
  ['orderRepository'],
  ['currencies'],
);
/** A table of those who follow something. */
export const FOLLOWER_TABLE = heuristic(/(subscriber|follower|watcher)s?_?(repository|repo|model|table)?$/i, ['subscribers'], ['plans']);
/** Followers, or the plans that one customer pays for. */
export const SUBSCRIPTION_TABLE = heuristic(
  /(subscription|follow)s?_?(repository|repo|model|table)?$/i,
  ['subscriptions'],
  ['subscribers'],
);
/** Sends something to an audience. */
export const NOTIFYING_FUNCTION = heuristic(/^(send|notify|broadcast|deliver|publish|dispatch)/i, ['notifyAll'], ['cancelAll']);
/** Devices and webhooks, of which one owner has few. */
export const DEVICE_TABLE = heuristic(/push|device|webhook/i, ['pushSubscriptions'], ['subscriptions']);
/** Mentions an administrator. */
export const ADMINISTRATOR_WORD = heuristic(/admin/i, ['isAdmin'], ['isActive']);
/** A part of a list. */
export const LIST_CHUNK = heuristic(
  /(chunk|batch|slice|page|window|segment|partition|portion|bucket)(s|es)?(ed|items?|ids?|of\w+)?$|^(chunk|batch|page|slice)[A-Z]/i,
  ['batch', 'chunkIds'],
  ['orders'],
);
/** All parts of a list together. */
export const ALL_PAGES_NAME = heuristic(/(^|[a-z_])(all|every)_?pages?$/i, ['fetchAllPages'], ['fetchPage']);
/** What a broker delivers in one poll. */
export const BROKER_DELIVERY = heuristic(/^(messages|records|msgs|deliveries)$/i, ['records'], ['orders']);
/** The interactive parts of a message. */
export const MESSAGE_ELEMENTS = heuristic(/^(items|cards|elements|choices|buttons)$/i, ['buttons'], ['recipients']);
/** A list of files. */
export const FILES_FIELD = heuristic(/^files$/i, ['files'], ['profiles']);
/** A message that carries files. */
export const FILE_CARRIER = heuristic(/^(message|event|post|mail|email|comment)$/i, ['email'], ['folder']);
/** The attachments of one message. */
export const ATTACHMENT_LIST = heuristic(
  /^((inline|mail|email|message)?_?attachments|media|images|pictures|photos)$/i,
  ['inlineAttachments'],
  ['documents'],
);
/** The people whom a business knows or notifies. */
export const AUDIENCE_LIST = heuristic(
  /(^|_)(subscribers|followers|contacts|customers|employees|audience)$|[a-z](Subscribers|Followers|Contacts|Customers|Employees|Audience)$/,
  ['activeSubscribers'],
  ['admins'],
);
/** A list of subscriptions. */
export const SUBSCRIPTION_LIST = heuristic(/^(\w*[a-z_])?[sS]ubscriptions$/, ['activeSubscriptions'], ['subscription']);
/** The few who own or administer something. */
export const ADMINISTRATOR_LIST = heuristic(/^(admin|owner)s?($|[A-Z_])|(Admin|Owner|Administrator)s$/, ['teamOwners'], ['members']);
/** What one response of a language model requests. */
export const TOOL_CALL_LIST = heuristic(/tool_?(call|use|request)s?|function_?calls?/i, ['toolCalls'], ['calls']);
/** One outgoing message. */
export const MESSAGE_OBJECT = heuristic(/^(message|carousel|payload)$/i, ['carousel'], ['order']);
/** Holds settings. */
export const SETTINGS_OBJECT = heuristic(/^(configuration|config|settings|preferences)$/i, ['config'], ['request']);
/** What people type or pick one by one. */
export const USER_SELECTION = heuristic(
  /^names$|Names$|_names$|^(\w+_)?(tags|labels|channels|emails|locales|languages|regions|roles|scopes|columns|groups|group_?ids?|providers|tools)$|[a-z](Tags|Labels|Channels|Emails|Locales|Languages|Regions|Roles|Scopes|Columns|Groups|GroupIds?|Providers|Tools)$/,
  ['tags', 'channelNames'],
  ['orders'],
);
/** Writes one record. */
export const SINGLE_RECORD_ACTION = heuristic(
  /^(create|update|save|add|upsert|edit)(?:[A-Z][a-z]*)*[A-Z][a-z]*[a-rt-z]$/,
  ['createContact'],
  ['createContacts'],
);
/** With its words separated, a table that operators fill. */
export const CONFIGURATION_TABLE = heuristic(
  /(^|[_.])(env|environment|setting|config|configuration|role|permission|provider|integration|plugin|categorie|tag|type|template|plan|region|currencie|language|locale|channel|campaign|table|collection|schema|model|queue|server|node)s($|[_.])/i,
  ['enabled.Plugins'],
  ['open.Orders'],
);
/** The list of a request for many things at once. */
export const BULK_REQUEST_FIELD = heuristic(
  /^(ids|uuids|keys|items|records|rows|entries|events|payloads|operations|requests|messages|urls|users|recipients|invites|invitations|emails)$|[a-z](Ids|IDs|_ids|Urls)$/,
  ['orderIds'],
  ['steps'],
);
/** A cache key that grows with the number of users. */
export const GROWING_KEY = heuristic(
  /(^|[^a-z])(user|member|customer|contact|subscriber|follower|player|session|device|order|message)(s\b|:\*)/i,
  ['subscribers', 'session:*'],
  ['servers'],
);
/** A cache key that grows during a run. */
export const ACCUMULATING_KEY = heuristic(
  /(^|[^a-z])(jobs|results|logs?|events|history)(_[^?]*)?$/i,
  ['crawl:?:jobs_done'],
  ['order:?:items'],
);
/** A cache key of one person. */
export const PERSONAL_KEY = heuristic(/user|member|person|session|author|owner/i, ['user:?:events'], ['crawl:?:events']);
/** A list of batches. */
export const BATCH_LIST = heuristic(/(chunk|batch|partition)(e?s|ed\w*)?$|^pages$/i, ['orderChunks'], ['orders']);
/** Holds one entry per group. */
export const GROUPED_LIST = heuristic(/(^b|[a-z]B)y[A-Z][a-z]+$/, ['amountsByCurrency'], ['nearby']);
/** A list as written, if it is one batch, one AWS delivery, the uploads of one request, or a setting. */
export const SOURCE_BOUNDED_LIST = heuristic(
  /(^|\.)(batch|chunk|Records|Messages|req(uest)?\.files)$|[a-z](Batch|Chunk)$|(^|\.)(config|settings|env)\./,
  ['event.Records', 'batch', 'this.config.regions'],
  ['batches', 'user.messages', 'configs'],
);
