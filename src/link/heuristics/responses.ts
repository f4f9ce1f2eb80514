// Names in code that reads query results and response bodies.
import { heuristic } from './define.ts';

export const VALIDATES_BODY = heuristic(
  /^(parse|safeParse|validate|assert|check|ensure|invariant)/,
  ['safeParse', 'assertUser'],
  ['render'],
);
export const PARTIAL_READ_METHOD = heuristic(
  /stream|cursor|iterat|^each|^forEach$|first|One(Or\w+)?$|^(get)?(count|exists)|^(next|sum|avg|min|max|aggregate)$/i,
  ['stream', 'getOne', 'executeTakeFirst'],
  ['getMany'],
);
/** Tables that operators fill, and that stay short. Takes `spacedWords`. */
export const REFERENCE_TABLE = heuristic(
  / (setting|config|configuration|option|role|permission|plan|flag|type|migration|language|region|zone|(categor|countr|currenc)(y|ie))s? /,
  [' role repository ', ' countries '],
  [' orders '],
);
/** Selects by a list of keys, or folds equal values. */
export const NARROWING_TERM = heuristic(/^(\$?in|In|inArray|whereIn(Ids)?|distinct|groupBy)$/, ['$in', 'whereIn'], ['notIn']);
