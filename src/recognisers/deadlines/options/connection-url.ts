/** Decides whether a client gets a timeout from its connection URL: `postgres://db/shop?statement_timeout=5000`. */
import type { ClientOperation } from '../../../catalog/schema.ts';
import type { Deadline, DeadlineSite } from '../../../link/program-facts.ts';
import { argument, creationOptions, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { HOLE } from '../../../models/settings/index.ts';
import type { Client } from '../model/client.ts';
import type { Outcome } from '../model/outcome.ts';
import { absentIfNeverMentioned } from './unmentioned-options.ts';
import { datasourceTexts, urlTexts, validatedVariable, type UrlText } from './url-texts.ts';
import { timeoutInUrls, unknownIfLocal } from './url-timeout.ts';

/** Where the library takes the URL: as an argument, as an option, or as either. */
type UrlPosition = NonNullable<ClientOperation['url']>;

/** Returns one outcome, or none if the URL cannot affect the timeout. */
export function urlOutcomes(program: Program, client: Client): readonly Outcome[] {
  const url = client.operation.is === 'client' ? client.operation.url : undefined;
  const isOverloadWithoutUrl = client.creation.call.arguments.length > (url?.amongAtMost ?? Infinity);
  if (url?.mayBeFile === true) return localFileOutcomes(program, client.creation, url);
  if (url?.carriesOptions !== true || isOverloadWithoutUrl) return [];
  if (url.argument === undefined && url.option === undefined) {
    // Prisma reads its URL from the schema file.
    const reason = 'the connection URL, which is not in the code, may carry a timeout';
    return [timeoutInUrls(program, client, datasourceTexts(program, client.creation)) ?? { kind: 'unknown', reason, open: 'url' }];
  }
  const value = urlValue(program, client.creation, url);
  if (value === undefined) return [];
  const fromUrl = timeoutInUrls(program, client, textsOf(program, client.creation, url, value));
  if (!possibleValuesOf(value).some(mayBeUnresolvedUrl)) return fromUrl?.kind === 'set' ? [fromUrl] : [];
  if (fromUrl !== undefined) return [fromUrl];
  const outcome: Outcome = { kind: 'unknown', reason: 'the connection URL may carry a timeout', open: 'url' };
  return [
    needsOptionName(program, client.creation, url)
      ? absentIfNeverMentioned(program, client.creation.unit, url.option ?? '', value, outcome)
      : outcome,
  ];
}

/** Returns an unknown outcome if the URL names a local file. If the URL is unresolved, its fallback in the code is checked instead. */
function localFileOutcomes(program: Program, creation: CallRef, url: UrlPosition): readonly Outcome[] {
  const value = urlValue(program, creation, url);
  if (value === undefined) return [];
  const texts = textsOf(program, creation, url, value);
  const fallback = texts.every(({ text }) => text === HOLE) ? possibleValuesOf(value).find(({ is }) => is === 'constant') : undefined;
  const local = unknownIfLocal(fallback === undefined ? texts : urlTexts(program, creation, fallback));
  return local === undefined ? [] : [local];
}

function textsOf(program: Program, creation: CallRef, { option }: UrlPosition, value: Abstract): readonly UrlText[] {
  const variable = value.is === 'unknown' || value.is === 'external' ? validatedVariable(creation, option) : undefined;
  return urlTexts(program, creation, variable ?? value);
}

/** Names the file that defines the URL. It is not a related location, because reports quote those lines and a URL may hold a password. */
export function urlEvidenceOf(
  program: Program,
  client: Client | undefined,
  deadline: Deadline,
): Pick<DeadlineSite, 'urlEvidence' | 'urlFile'> {
  // Where only some paths lack a timeout, the URL may belong to one that has it.
  const [outcome] = client !== undefined && deadline.kind === 'none' && deadline.onSomePaths !== true ? urlOutcomes(program, client) : [];
  return outcome?.kind === 'absent' && outcome.evidence !== undefined ? { urlEvidence: outcome.evidence, urlFile: outcome.file } : {};
}

/** An injected library value counts, because the annotation `Sequelize | string` evaluates to its first type only. */
function mayBeUnresolvedUrl(value: Abstract): boolean {
  return (
    ['environment', 'unknown', 'parameter', 'template', 'external', 'computed'].includes(value.is) ||
    (value.is === 'library' && value.injected)
  );
}

/** True for `new Pool({ ...config })`, where a URL needs its option name. False for `new Pool(config)`, where `config` may be the URL. */
function needsOptionName(program: Program, creation: CallRef, { argument: position, option = '' }: UrlPosition): boolean {
  const parentKeys = option.split('.').slice(0, -1);
  if (position === undefined && parentKeys.length === 0) return true;
  return possibleValuesOf(optionAt(program, creationOptions(program, creation), parentKeys.join('.'))).every(
    ({ is }) => is === 'object' || is === 'merged',
  );
}

/** The URL that is passed to the client: `new Client(url)` or `new Client({ connectionString: url })`. */
function urlValue(program: Program, creation: CallRef, { argument: position, option }: UrlPosition): Abstract | undefined {
  const positional = position === undefined ? undefined : argument(program, creation, position);
  const isPositional = option === undefined || (positional !== undefined && positional.is !== 'object' && positional.is !== 'merged');
  return isPositional ? positional : optionAt(program, creationOptions(program, creation), option);
}
