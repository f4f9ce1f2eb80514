/** Finds the parts of URLs that may be credentials, whatever they are called: the user, the password and the query's values, also under `params`. */

type Range = readonly [start: number, end: number];

const INTERPOLATION = String.raw`\$\{(?:[^{}\n]|\{[^{}\n]{0,100}\}){0,200}\}`;
/** One character of a URL in a string, or a whole `${…}`. */
const partWithout = (others: string): string => String.raw`(?:${INTERPOLATION}|(?!\$\{)[^\s'"\x60${others}])`;

/** Before a later `@`, only a port and a second slash tell `http://api:3000/users/a@b` from a user whose password has a slash. */
const PORT = String.raw`(?:\d{1,5}|${INTERPOLATION})`;
const HOST = String.raw`(?:\[[\da-f:]{2,45}\]|${partWithout(':/')}{0,100})`;
const QUERY_START = String.raw`\?\w{1,40}=\w`;
const WEB_HOST = String.raw`(?<=(?:http|ws)s?://)${HOST}(?:[/?#]|:${PORT}(?:/(?!${partWithout('/?#@')}{1,300}@)|${QUERY_START}))`;
/** In any scheme, `/@me` and `/shop?user=app@server` follow a host. */
const WITH_HOST = String.raw`${WEB_HOST}|${HOST}(?::${PORT})?/(?:@|[\w-]{0,64}${QUERY_START})`;
const USER = new RegExp(
  String.raw`://(?<secret>(?!${WITH_HOST})${partWithout(':/')}{0,100}:${partWithout('@')}{1,300}(?:@${partWithout('@/')}{0,100})*|${partWithout('/?#')}{1,300})@`,
  'dgi',
);
/** The value in `/[?&]page=(\d+)/` belongs to a regular expression. */
const PATTERN_START = String.raw`\(?(?:\\[dwS]|\[\^|\.[*+])|\(\[`;
const QUERY_VALUE = new RegExp(
  String.raw`(?:\?|(?<!&)&(?:amp;)?)(?<name>${partWithout('?&#=(){}<>!,;:')}{1,80})=(?![=>]|${PATTERN_START})(?<secret>${partWithout('&#')}{1,1000})`,
  'dg',
);

const TEXT = String.raw`(?<quote>['"\x60])(?<secret>(?:\\.|(?!\k<quote>)[^\\\n]){0,1000})\k<quote>`;
/** `'?apikey=' + 'x'`, also encoded or as the fallback of a setting. */
const APPENDED_VALUE = new RegExp(
  String.raw`(?<name>[\w.-]{0,80})=['"\x60]\s{0,80}\+\s{0,80}(?:\w{0,20}\((?:[\w.]{1,80} ?(?:\|\||\?\?) ?)?)?${TEXT}`,
  'dg',
);
/** The opening of `params: { appid: 'x' }`, or of `const params = { … }`. */
const PARAMS = /\bparams['"]?\s{0,8}[:=]\s{0,80}(?:new URLSearchParams\()?(?=\{)/g;
/** A comment, a quoted key, a brace, or a literal with the key before it. */
const PART_OF_PARAMS = new RegExp(
  String.raw`// .{0,200}|/\*[^*]{0,400}\*/|(?<=[{,]\s{0,80})['"][^'"\n]{1,80}['"](?=:)|(?<brace>[{}])|(?:\b(?<name>\w{1,80}): ?)?(?:${TEXT}|(?<=: ?)(?<digits>\d{6,40})\b)`,
  'dg',
);

const SHORT_NUMBER_OR_BOOLEAN = /^(?:-?\d{1,5}|true|false)$/i;
/** The options that findings are about: timeouts and waits, TLS, and the reads of MongoDB and Consul. */
const OPTION_OF_RULES = /timeout|^(?:wait\w*|block|follow|feed|ssl|tls|ssl_?mode|sslaccept|readPreference|passing)$/i;
const OPTION_VALUE = /^[\w.-]{1,20}$/;
/** The literal of Compose's `${PASSWORD:-hunter2}`, and of `${env.PASSWORD ?? 'hunter2'}`. */
const FALLBACK = /(?<=\$\{(?:\w{1,80}:(?:[-=]|(?![-=]))|[A-Z\d_]{1,80}-))[^${}]+|(?<=(?:\|\||\?\?) ?')[^']+|(?<=(?:\|\||\?\?) ?")[^"]+/g;

export function secretsInUrls(text: string): readonly Range[] {
  const values = [...text.matchAll(QUERY_VALUE), ...text.matchAll(APPENDED_VALUE), ...literalsUnderParams(text)].filter(
    ({ groups }) => !isOption(groups?.name ?? '', groups?.secret ?? groups?.digits ?? ''),
  );
  return [...text.matchAll(USER), ...values].flatMap(({ indices, groups }) =>
    literalParts(groups?.secret ?? groups?.digits ?? '', (indices?.groups?.secret ?? indices?.groups?.digits)?.[0] ?? 0),
  );
}

function* literalsUnderParams(text: string): Generator<RegExpExecArray> {
  for (const { index, 0: opening } of text.matchAll(PARAMS)) {
    const parts = new RegExp(PART_OF_PARAMS);
    parts.lastIndex = index + opening.length;
    let depth = 0;
    for (const part of text.matchAll(parts)) {
      if (part.groups?.brace !== undefined) depth += part.groups.brace === '{' ? 1 : -1;
      if (depth === 0) break;
      // The `params` of an AWS command, such as `ConditionExpression`, are no query.
      if (!/^[A-Z][a-z]+[A-Z]/.test(part.groups?.name ?? '')) yield part;
    }
  }
}

function isOption(name: string, value: string): boolean {
  const isServerTimeout = name === 'options' && /^-c(?:%20|\+)?\w+_timeout(?:=|%3D)\w{1,10}$/i.test(value);
  return SHORT_NUMBER_OR_BOOLEAN.test(value) || (OPTION_OF_RULES.test(name) && OPTION_VALUE.test(value)) || isServerTimeout;
}

/** `${user}:hunter2` has one, since names and colons stay. */
function literalParts(secret: string, offset: number): readonly Range[] {
  const blanked = secret.replace(new RegExp(INTERPOLATION, 'g'), (code) => ' '.repeat(code.length));
  const literals = [...blanked.matchAll(/[^ :]+/g), ...secret.matchAll(FALLBACK)];
  return literals.map(({ index, 0: { length } }) => [offset + index, offset + index + length]);
}
