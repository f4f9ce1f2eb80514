/** Heuristics that judge the length of a list by its name. */
import {
  ADMINISTRATOR_LIST,
  ALL_PAGES_NAME,
  ATTACHMENT_LIST,
  AUDIENCE_LIST,
  BROKER_DELIVERY,
  FILE_CARRIER,
  FILES_FIELD,
  LIST_CHUNK,
  MESSAGE_ELEMENTS,
  MESSAGE_OBJECT,
  NOTIFYING_FUNCTION,
  SETTINGS_OBJECT,
  SINGLE_RECORD_ACTION,
  SUBSCRIPTION_LIST,
  TOOL_CALL_LIST,
  USER_SELECTION,
} from '../../link/heuristics/index.ts';

export function isChunkName(name: string | undefined): boolean {
  return name !== undefined && LIST_CHUNK.test(name) && !ALL_PAGES_NAME.test(name);
}

/** Whether the name is that of a batch from one broker poll, whose size the client's settings limit. */
export function isDeliveryName(name: string | undefined): boolean {
  return name !== undefined && BROKER_DELIVERY.test(name);
}

/** Whether the path names parts of one message, such as its attachments. The size of a message limits their number. */
function isPartOfMessage(path: readonly string[]): boolean {
  const last = path.at(-1) ?? '';
  if (MESSAGE_ELEMENTS.test(last)) return isMessage(path.at(-2) ?? '');
  if (FILES_FIELD.test(last)) return FILE_CARRIER.test(path.at(-2) ?? '');
  return ATTACHMENT_LIST.test(last);
}

/**
 * Whether the name is that of an audience, such as subscribers or customers, which grows without limit. Subscriptions may be one
 * customer's plans, so they count only if the function (`action`) sends notifications.
 */
export function isAudience(action: string | undefined, name: string | undefined): boolean {
  return name !== undefined && (AUDIENCE_LIST.test(name) || (SUBSCRIPTION_LIST.test(name) && NOTIFYING_FUNCTION.test(action ?? '')));
}

/** Administrators and owners are a small part of a team. */
export function isAdministratorList(name: string): boolean {
  return ADMINISTRATOR_LIST.test(name);
}

/** One response of a language model seldom has more tool calls than the model has tools. */
export function isToolCallList(name: string): boolean {
  return TOOL_CALL_LIST.test(name);
}

function isMessage(name: string): boolean {
  return MESSAGE_OBJECT.test(name);
}

/** Whether the path names values that people type or select one by one: names, tags, notification channels, settings. */
export function isPickedByHand(path: readonly string[]): boolean {
  return USER_SELECTION.test(path.at(-1) ?? '') || path.slice(0, -1).some((name) => SETTINGS_OBJECT.test(name));
}

/** Whether the list is a field of one record: `createContact({ name, companies })`. False for `createContacts` and for a bare list. */
export function belongsToRecord(action: string | undefined, path: readonly string[]): boolean {
  return path.length > 0 && SINGLE_RECORD_ACTION.test(action ?? '');
}

/** Why a parameter is probably short, or undefined. `action` is the function's name; `names` is the parameter's name plus `path`. */
export function whyLikelyShort(action: string | undefined, names: readonly string[], path: readonly string[]): string | undefined {
  if (path.length > 0 && isPartOfMessage(names)) return 'it comes from a single message';
  if (isToolCallList(names.at(-1) ?? '')) return "it holds a model's tool calls";
  if (isPickedByHand(names)) return "it is a user's selection";
  return belongsToRecord(action, path) ? 'it holds the references of one record' : undefined;
}
