/**
 * The stored form of an analysis: each file's sites, such as its retries, with digests of the files that they were computed from.
 * A reader compares the digests with today's files to tell whether the sites still hold.
 */
import { hash } from 'node:crypto';
import { basename } from 'node:path';
import type { FileSites } from '../../link/index.ts';
import { version } from '../../base/tool.ts';

/** The sites of a file, by kind. Kinds that are empty or were not asked for are omitted. */
export type StoredSites = Partial<FileSites>;

/** What `analyse` returns, serialised, as `linkedFacts`. */
export interface LinkedFacts {
  /** The paths of the source files, sorted. */
  readonly sources: readonly string[];
  /** The `digestOf` every source and data file that was read, by path. */
  readonly digests: ReadonlyMap<string, string>;
  /** For each checked file, the project files that it imports. */
  readonly imports: ReadonlyMap<string, readonly string[]>;
  /** The kinds of site that were computed for every checked file. */
  readonly lists: readonly (keyof FileSites)[];
  /** The sites of each checked file, by path. */
  readonly sites: ReadonlyMap<string, StoredSites>;
}

/** Identifies this build, since another cannot use its facts. A built file's name includes the digest of its content. */
const madeBy = `${version} ${basename(import.meta.url)}`;
/** Longer JSON is not worth reading back. */
const MAX_JSON_LENGTH = 100_000_000;

/** Serialises the facts as JSON. Returns undefined if that exceeds `MAX_JSON_LENGTH`. */
export function writeLinked({ sources, digests, imports, lists, sites }: LinkedFacts): string | undefined {
  const text = JSON.stringify({ madeBy, sources, digests: [...digests], imports: [...imports], lists, sites: [...sites] });
  return text.length > MAX_JSON_LENGTH ? undefined : text;
}

/** The digest of a file's text, or an empty string for a missing file. */
export function digestOf(text: string | undefined): string {
  return text === undefined ? '' : hash('sha1', text, 'base64');
}
