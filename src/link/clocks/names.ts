/** What the names of members say of the times in them. */

const stamp = /[a-z](Updated|Modified|Changed)_?At$|^(last_?event|created|updated|modified|changed|edited|written|inserted|occurred|emitted|published|received|recorded|last_?(modified|updated|changed|edited))(_?(at|on|time|date|ts|ms))?$|^(event_?)?(time_?stamp|timestamp_?ms)$|^ts$/i;
const version = /^(version|revision|sequence(_?(number|no))?|seq(_?no)?|epoch|term|generation)$/i;
const compoundVersion = /[a-z\d](Version|Revision|Epoch|Generation)$|_(version|revision|epoch|generation)$/;
const watermark = /^(since|(updated|modified|changed|created)_?(since|after)|water_?mark|last_?(sync(ed)?|synchroni[sz]ed|poll(ed)?|pull(ed)?|fetch(ed)?|import(ed)?)(_?(at|on|time|date|ts|timestamp))?)$/i;
const progress = /^(last|latest|prev(ious)?)_?(successful_?)?(run|ran|sync(ed)?|scan(ned)?|check(ed)?|process(ed)?|execut(ed|ion)|index(ed)?|export(ed)?|crawl(ed)?|harvest(ed)?)(_?(at|on|time|date|ts|timestamp))?$|^(sync(ed)?|poll(ed)?|pull(ed)?|fetch(ed)?|import(ed)?|export(ed)?|index(ed)?|process(ed)?|scan(ned)?)_?(at|on|until|till|up_?to|cursor|time|date|checkpoint)$/i;
const anyProgress = /^last_?\w+(At|_at|Time|_time|Date|_date|Timestamp|_timestamp)$|(cursor|checkpoint|water_?mark|sync_?token|last_?sync(ed)?(_?at)?)$/i;
const ofPeople = /log(ged)?_?in|sign(ed)?_?in|activ|online|used|reset|notif|remind|digest|e?mail/i;
const lockWord = /(^|_)(lock|lease|leader)|(?<![bc]|un)lock(ed)?(At|Until|Expir|Time|$)|(?<!re)lease|(processing|claim(ed)?|running|in_?flight|invisible)_?(until|expir)/i;
const leaseColumn = /expir|until|locked|lease|heart_?beat|renew|taken|acquired/i;
const claim = /(^|_)(processing|claim(ed)?|heart_?beat|picked|reserved|last_?process(ed|ing)|last_?heart_?beat)|[a-z](Processing|Claimed|Heartbeat|HeartBeat)/;
const death = /stale|stuck|abandon|orphan|zombie|dead(?!line)/i;
const person = /^_?(users?|accounts?|members?|customers?|admins?|profiles?|logins?|credentials?|identit(y|ies)|passwords?|otps?)$|(User|Account|Login|Credential|Password)s?$/i;
const underWay = /^(in_?progress|processing|running|executing|started|working|sending|syncing|claimed|locked|leased|reserved|picked(_?up)?)$/i;
const staleness = /stale|stuck|abandon|orphan|zombie|dead(?!line)|time_?out|(?<![bc]|un)lock|(?<!re)lease|expir|dormant|inactive|claim_?ttl/i;
const span = /(ms|millis|milliseconds|secs?|seconds|mins?|minutes|hours|days|ttl|time_?out|life_?time|duration|interval|threshold|age|window|delay|period|grace)$/i;
const reading = /(^|_)(is_?)?(un)?(read(?!y|_?on|er)|seen|viewed|visited|opened)|[a-z](Read(?!y|On|er)|Seen|Viewed|Visited|Opened)/;
const identifier = /^(_?id|uuid|guid|key|idempotency_?key|index|[a-z_]*(Id|_id|Key|_key))$|^(Key|Id|ID)$/;
const numbered = /^(order|invoice|receipt|ticket|tracking|transaction|txn?|booking|reservation|reference|serial|batch|payment|refund|payout|transfer|shipment|case|account|policy|claim|merchant_?order)_?(no|nr|number|num|ref|reference|code)$|^(receipt|ref(erence)?|reference_?(no|number|code))$/i;
const category = /^(type|kind|category|prefix|.*prefix|env|environment|namespace|topic|label|suffix|ext|extname|extension|dest|destination|dir|directory|folder|bucket|.*_NAME|.*_PREFIX|.*(suffix|postfix))$/i;
const asked = /cursor|page|^(anchor|req|request|query|params|args|input|filters?|options?|range|body)|^(last|latest|first|newest|oldest|max|min|acc)/i;
const neighbour = /^(next|prev(ious)?|after|before|older|newer)/i;
const expiry = /expir|until|valid|^exp$|ttl|deadline/i;
const schedule = /due|schedul|run_?at|next|start|publish_?at|send_?at|remind/i;

export const isStamp = (name: string): boolean => stamp.test(name);
/** When something happened to a row, by whatever verb: `paidAt`, `completed_at`. */
export const isOfEvent = (name: string): boolean => isStamp(name) || (/(ed|sent|paid)_?at$/i.test(name) && !expiry.test(name) && !schedule.test(name));
export const isVersion = (name: string): boolean => version.test(name) || compoundVersion.test(name);
/** `segmentVersion`: a name that says of what, so that it means the same in every file. */
export const isOwnVersion = (name: string): boolean => compoundVersion.test(name);
export const isWatermark = (name: string): boolean => watermark.test(name);
/** When somebody last worked: a watermark where rows are asked for by it. */
export const speaksOfProgress = (name: string): boolean => progress.test(name) || (anyProgress.test(name) && !reading.test(name) && !ofPeople.test(name));
export const speaksOfLocks = (name: string): boolean => lockWord.test(name);
export const isLeaseColumn = (name: string): boolean => leaseColumn.test(name);
/** When work on a row began, or was last heard of: `processingStartedAt`, `heartbeat_at`. */
export const speaksOfClaims = (name: string): boolean => claim.test(name);
/** The mapper writes it with every update. */
export const isManaged = (name: string): boolean => /^updated_?at$/i.test(name);
/** Who has to wait when locked out, while nobody works: `user.lockedUntil`. */
export const speaksOfPeople = (name: string): boolean => person.test(name);
/** The state of a row on which somebody works. */
export const isUnderWay = (state: string): boolean => underWay.test(state);
/** When work was begun or asked for: written anew, it begins anew. */
export const speaksOfBeginning = (name: string): boolean => speaksOfClaims(name) || /^(requested|started|begun|began|attempted)_?at$/i.test(name);
/** A limit after which whoever works is taken for dead. */
export const speaksOfStaleness = (name: string): boolean => staleness.test(name);
/** That whoever works is no more; what has merely expired was not in anybody's hands. */
export const speaksOfDeath = (name: string): boolean => death.test(name);
/** How long something lasts: `lockLifetime`, `ttlMs`. */
export const isSpan = (name: string): boolean => span.test(name);
/** How far a person has read. */
export const speaksOfReading = (name: string): boolean => reading.test(name);
/** A number by which people and other services name the thing counts too: `orderNumber`, `receipt`. */
export const isIdentifier = (name: string): boolean => identifier.test(name) || numbered.test(name);
/** By which a broker tells that it has had a message before. */
export const isRepetitionKey = (name: string): boolean => /dedup(e|lication)?_?(id|key)?$/i.test(name);
/** A word that many share: it tells no two apart. */
export const isCategory = (name: string): boolean => category.test(name);
/** Where a reader stands in a list, the greatest that was seen so far, or what a person asked for. */
export const isAsked = (name: string): boolean => asked.test(name);
export const isNeighbour = (name: string): boolean => neighbour.test(name);
export const isExpiry = (name: string): boolean => expiry.test(name);
export const isSchedule = (name: string): boolean => schedule.test(name);
