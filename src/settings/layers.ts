/** Validates a settings file and those that it extends, and puts them in merge order. */
import { directoryOf } from '../base/directory-of.ts';
import { misplacedFields } from './client-schema.ts';
import type { Keys, SettingsHost, SettingsProblem } from './host.ts';
import type { Schema } from './json-schema.ts';
import { resolveExtends } from './resolve-extends.ts';
import type { SettingsFile } from './settings-files.ts';
import type { Written } from './settings.ts';
import { emptySeverityRanges } from './severity-range.ts';
import { respelled } from './spellings.ts';
import { violations, type Violation } from './violations.ts';

/** The directory that the globs and paths of a file are relative to. */
export interface Base {
  readonly directory: string;
  /** If it is above the root: the path from there to the root, and `directory` is empty. */
  readonly toRoot?: string;
}

export interface Layer {
  readonly file: SettingsFile;
  readonly written: Written;
  readonly base: Base;
}

export interface Layers {
  /** Later ones take precedence. Empty if there are problems. */
  readonly layers: readonly Layer[];
  readonly problems: readonly SettingsProblem[];
}

const MAX_DEPTH = 32;

/** A file that is reached twice counts once, at its first position. */
export function loadLayers(host: SettingsHost, schema: Schema, start: SettingsFile, directory: string): Layers {
  const layers = new Map<string, Layer>();
  const problems: SettingsProblem[] = [];

  function visit(file: SettingsFile, base: Base, chain: readonly string[]): void {
    const written = validated(schema, file, problems);
    for (const [index, specifier] of [written.extends ?? []].flat().entries()) {
      const target = checkChain(resolveExtends(host, file, specifier), chain);
      if (typeof target === 'string') problems.push(problemAt(file, ['extends', index], `cannot extend '${specifier}': ${target}`));
      else if (!layers.has(target.path)) visit(target, baseOf(target, base), [...chain, target.path]);
    }
    layers.set(file.path, { file, written, base });
  }

  visit(start, { directory }, [start.path]);
  return { layers: problems.length === 0 ? [...layers.values()] : [], problems };
}

/** Everything that is wrong with the content of one file. */
export function wrongIn(schema: Schema, value: unknown): readonly Violation[] {
  return [...violations(schema, value), ...misplacedFields(value), ...emptySeverityRanges(value)];
}

function validated(schema: Schema, file: SettingsFile, problems: SettingsProblem[]): Written {
  const { path, data } = file;
  if ('error' in data) {
    problems.push({ path, line: data.line, message: `it cannot be read: ${data.error}` });
    return {};
  }
  // An empty file has no settings.
  const value = respelled(schema, data.value) ?? {};
  const wrong = wrongIn(schema, value);
  problems.push(...wrong.map(({ keys, message }) => problemAt(file, keys, message)));
  return wrong.length === 0 ? value : {};
}

function problemAt({ path, lineOf }: SettingsFile, keys: Keys, message: string): SettingsProblem {
  return { path, line: lineOf(keys), message };
}

function checkChain(target: SettingsFile | string, chain: readonly string[]): SettingsFile | string {
  if (typeof target === 'string') return target;
  if (chain.includes(target.path)) return `it forms a cycle: ${[...chain.slice(chain.indexOf(target.path)), target.path].join(' -> ')}`;
  return chain.length > MAX_DEPTH ? `extends is nested more than ${MAX_DEPTH} levels deep` : target;
}

/** The globs of a file in a parent directory keep their meaning. Those of any other file would match nothing from where it is. */
function baseOf({ path, toRoot }: SettingsFile, extending: Base): Base {
  if (toRoot !== undefined) return { directory: '', toRoot };
  const directory = directoryOf(path);
  return directory === '' || extending.directory.startsWith(`${directory}/`) ? { directory } : extending;
}
