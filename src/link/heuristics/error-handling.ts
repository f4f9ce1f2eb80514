// Errors, how they are reported, and the fallbacks that replace them.
import { heuristic } from './define.ts';

/** A stored state that records a failure. */
export const FAILURE_STATE = heuristic(/^(error(ed)?|fail(ed|ure)?)$/i, ['failed'], ['done']);
/** A function that reports another failure. */
export const ERROR_REPORTER = heuristic(
  /^_?(handle|on|log|report|record|notify|save|store)\w*(Error|Failure|Exception)$/,
  ['reportSyncError'],
  ['reportSales'],
);
/** A parameter that holds an error. */
export const ERROR_PARAMETER = heuristic(/^(err|error|exception)$/, ['exception'], ['event']);
/** A parameter that holds the address of a site. */
export const ADDRESS_PARAMETER = heuristic(/ur[li]$|link$|href$|domain$|^host(name)?$|website$/i, ['imageUrl'], ['region']);
/** Without parameters, asks about the peer itself. */
export const PROBE_FUNCTION = heuristic(/^_?(verify|validate|test|check|ping|can[A-Z]|is[A-Z])/, ['isConnected'], ['issue']);
/** Logs or records an event. */
export const LOG_METHOD = heuristic(
  /^(log|debug|info|warn|warning|error|fatal|trace|verbose|captureException|captureMessage|report|record\w*|increment|addEvent|setStatus)$/i,
  ['warn', 'captureException'],
  ['send'],
);
/** A query that returns nothing when no row matches. */
export const NULLABLE_LOOKUP = heuristic(
  /^(find(One|First|Unique|ById|ByPk|OneBy\w*|ByEmail|ByName)|maybeSingle|first|getFirst)$/,
  ['findUnique'],
  ['findMany'],
);
/** A query that throws when no row matches. */
export const THROWING_LOOKUP = heuristic(/Or(Throw|Fail)$/, ['findOneOrFail'], ['findOne']);
/** The role at the end of a lower-case class or file name. */
export const DATA_ACCESS_SUFFIX = heuristic(/(model|service|repository|repo|store|client|api|dao)s?$/, ['usermodel'], ['user']);
/** A function that does nothing. */
export const NOOP_FUNCTION = heuristic(/^no_?op$/i, ['noop'], ['loop']);
/** A class that every failure of a peer belongs to. */
export const GENERIC_ERROR_CLASS = heuristic(
  /^(Error|.*(Axios|Http|Request|Response|Fetch|Api|Rpc|Database|Query|Network|Prisma|Sequelize|Mongo|Service|Client|Server)\w*(Error|Exception))$/i,
  ['AxiosError'],
  ['AlreadyStartedError'],
);
/** A field that every failure of a peer has. */
export const GENERIC_ERROR_FIELD = heuristic(/^(message|stack|name|code|toString|is[A-Z]\w*Error)$/, ['message'], ['response']);
/** An error by which the program itself refuses a request. */
export const REFUSAL_ERROR_CLASS = heuristic(
  /^[A-Z]\w*([Aa]uth|[Ff]orbid|Permission|[Vv]alid|Conflict|Expire|Denied|Required|Taken)|^(Auth|Unauth|Forbid|Invalid|Conflict)/,
  ['Forbidden', 'SeatTaken'],
  ['RequestFailed'],
);
/** The code of a refused request. */
export const REFUSAL_CODE = heuristic(/^(UNAUTH(ORIZED|ENTICATED)|FORBIDDEN|PERMISSION_DENIED|40[13])$/, ['UNAUTHORIZED', '403'], ['500']);
/** A field by which a caller can tell failure from success. */
export const OUTCOME_FIELD = heuristic(
  /^(ok|success\w*|succeeded|fail\w*|err\w*|\w*Errors?|status\w*|state|reason|messages?|valid|(un)?available|connected|reachable|sent)$/i,
  ['ok', 'error'],
  ['rows'],
);
/** A flag that says whether there are more results. */
export const PAGING_FLAG = heuristic(/^(has|is)?_?(more|next|prev|last|first|truncated|empty|complete)|more$/i, ['hasMore'], ['healthy']);
/** The parameter that fulfils a promise. */
export const RESOLVE_PARAMETER = heuristic(/^_?(resolve|res|fulfil)$/, ['resolve'], ['reject']);
/** A function for which `false` is an answer. */
export const PREDICATE_FUNCTION = heuristic(
  /[eE]xist|^_?(is|are|was|were|has|have|can|may|should|must|does|did|check|verify|validate|contains|includes|matches|allows|supports|belongs)(?![a-z])/,
  ['hasAccess'],
  ['hash'],
);
/** A check on the way to an action. */
export const CHECK_AND_ACT = heuristic(
  /^_?(check|verify|validate)And[A-Z]|And(Send|Save|Store|Create|Update|Delete|Remove|Add|Insert|Set|Write|Charge|Pay|Publish|Post|Upload|Submit|Notify|Apply|Run|Start|Claim|Consume|Register|Sync|Execute|Process)(?![a-z])/,
  ['verifyAndSend'],
  ['verifyToken'],
);
/** Asks whether a peer is up. */
export const AVAILABILITY_CHECK = heuristic(
  /reach|respon[ds]|alive|awake|live(ness)?$|on_?line|offline|health|connect|ready|readiness|running|started|working|ping|probe|up$|availab/i,
  ['isReachable'],
  ['isMember'],
);
/** Asks whether something exists. */
export const EXISTENCE_CHECK = heuristic(/exist/i, ['connectionExists'], ['isConnected']);
/** A predicate about data even without parameters. */
export const POSSESSION_CHECK = heuristic(/exist|^has/i, ['hasOrders'], ['isReady']);
/** Finds one thing by a key. */
export const LOOKUP_BY_KEY = heuristic(
  /[a-z](By|From|For)(Id|Name|Email|Slug|Key|Handle|Username|Code)$/,
  ['domainFromName'],
  ['sortByDate'],
);
/** Finds one thing. */
export const LOOKUP_FUNCTION = heuristic(/^_?(get|find|fetch|load|look_?up|resolve|retrieve)(?![a-z])/, ['findCustomer'], ['loader']);
/** The field that holds the code of an error. */
export const ERROR_CODE_FIELD = heuristic(/^(code|status|statusCode)$/, ['statusCode'], ['message']);
/** Sends the response to a request. */
export const RESPONSE_METHOD = heuristic(/^(json|jsonp|send|render|reply)$/, ['json'], ['status']);
/** A call that tells of a failure without being given the error. */
export const SIGNALS_FAILURE = heuristic(
  /^(reject|exit|abort|nack|nak|err|throw|fail)$|(Error|Exception|Failed|Failure)$/,
  ['reject', 'TypeError', 'markFailed'],
  ['defaults'],
);
/** A collection or counter of what failed. */
export const FAILURE_LIST = heuristic(/fail|error|missing|skipped|rejected|warning|problem/i, ['failedIds', 'missing'], ['results']);
/** Takes an error, and is not named for building one. */
export const TAKES_ERROR = heuristic(
  /^(?!create|make|build|new|wrap|format|http|(?:to|as)[A-Z])[a-z_]\w*Error$/,
  ['sendError'],
  ['toError'],
);
