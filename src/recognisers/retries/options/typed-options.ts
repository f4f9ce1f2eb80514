/**
 * Which objects are retry options according to their type annotation? `const options: RedisOptions = { retryStrategy }` is
 * recognised even if the call that receives it is unresolved.
 */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { contains, type FileUnit, type Span, type TypeFacts, type ValueId } from '../../../link/ir/index.ts';
import type { RetryConstruct, Unknown } from '../../../link/program-facts.ts';
import { lastSegment, libraryCallees, returnsOf, type Abstract, type Program } from '../../../link/values/index.ts';
import type { RetryConfig } from './config.ts';
import { explicitDelay } from './delay-options.ts';
import { describeOptions } from './describe.ts';
import { isWrittenInFile, reportedRetryOption } from './report-location.ts';
import { optionSitesInFile, retryFactsNamed } from './site.ts';

export function typedOptions(program: Program, unit: FileUnit): readonly RetryConstruct[] {
  return annotatedValues(program, unit).flatMap(({ type, id }) => {
    if (type === undefined || id === undefined) return [];
    const [library] = librariesOfType(program, unit, type);
    if (library === undefined) return [];
    const options = program.evaluate({ unit, id });
    const retry = options.is === 'object' ? firstConfiguredRetry(program, unit, library, options) : undefined;
    return retry === undefined || isReportedAtHelperCall(program, unit, retry) ? [] : [retry];
  });
}

interface AnnotatedValue {
  readonly type: TypeFacts | undefined;
  readonly id: ValueId | undefined;
}

/** The values of variables, return statements and fields, with their declared types. */
function annotatedValues(program: Program, { facts: { bindings, functions, classes } }: FileUnit): readonly AnnotatedValue[] {
  const typedBindings = bindings.filter(({ type }) => type !== undefined);
  const typedFunctions = functions.filter(({ returnType }) => returnType !== undefined);
  return [
    ...typedBindings.flatMap(({ type, writes }) => writes.map(({ value }) => ({ type, id: value }))),
    ...typedFunctions.flatMap((fn) => returnsOf(program, fn).map(({ value }) => ({ type: fn.returnType, id: value }))),
    ...classes.flatMap(({ fields }) => fields.map(({ type, initialiser }) => ({ type, id: initialiser }))),
  ];
}

/** The libraries from which a type such as `RedisOptions` or `Redis.Options` is imported. */
function librariesOfType(program: Program, unit: FileUnit, type: TypeFacts): readonly LibraryFacts[] {
  return type.references.flatMap((id) => {
    const reference = unit.value(id);
    const root = reference?.kind === 'member' ? unit.value(reference.object) : reference;
    const resolved = root?.kind === 'import' ? program.binder.resolve(unit.path, root.specifier) : undefined;
    if (resolved?.kind !== 'package' || !program.catalog.knowsPackage(resolved.name)) return [];
    return program.catalog.library(resolved.name, program.binder.packageVersion(unit.path, resolved.alias ?? resolved.name));
  });
}

/** A library can have several kinds of retry, such as for jobs and for connections. The first whose options are set is used. */
function firstConfiguredRetry(program: Program, unit: FileUnit, library: LibraryFacts, options: Abstract): RetryConstruct | undefined {
  for (const facts of Object.values(library.retries ?? {})) {
    // Built-in retries are not option sites. With `byShapeOnly`, the library's types also use these keys for other purposes.
    if (facts.asked === 'implicit' || facts.byShapeOnly === true) continue;
    const retry = describeOptionsObject(unit, library, { program, facts, options });
    if (retry !== undefined) return retry;
  }
  return undefined;
}

/** Describes options whose call is unresolved. Undefined if this file sets no retry option in them. */
export function describeOptionsObject(unit: FileUnit, library: LibraryFacts, config: RetryConfig): RetryConstruct | undefined {
  const option = reportedRetryOption(config.program, config);
  if (option === undefined || !isWrittenInFile(unit, option)) return undefined;
  const parentFacts = retryFactsNamed(library, config.facts.inherits);
  // Without the call, the options of its queue or client are unresolved.
  const inherited = parentFacts && { facts: parentFacts, options: undefined };
  const label = `the ${lastSegment(option.path)} option of ${library.title}`;
  const retry = describeOptions({ unit, span: option.span, config: { ...config, inherited }, library, label });
  const omitsDelay = retry.delay.kind === 'none' && explicitDelay(config) === undefined;
  return omitsDelay && !isInLibraryCall(config.program, unit, option.span)
    ? { ...retry, delay: MAY_BE_ADDED, jitter: MAY_BE_ADDED }
    : retry;
}

const MAY_BE_ADDED: Unknown = { kind: 'unknown', reason: 'the code that receives these options may add a delay' };

/** Options in `registerQueueAsync({ useFactory: () => ({ … }) })` reach the library as they are written. */
function isInLibraryCall(program: Program, unit: FileUnit, span: Span): boolean {
  const around = unit.facts.calls.filter((call) => contains(call.span, span));
  return around.length > 0 && around.every((call) => libraryCallees(program, { unit, call }).length > 0);
}

/** If the file also has `pRetry(load, options)`, that call is the site, and the object would be a duplicate. */
function isReportedAtHelperCall(program: Program, unit: FileUnit, { location }: RetryConstruct): boolean {
  return optionSitesInFile(program, unit).some((site) => {
    const option = site.explicit ? reportedRetryOption(program, site) : undefined;
    return option !== undefined && isWrittenInFile(unit, option) && option.span[0] === location.start.offset;
  });
}
