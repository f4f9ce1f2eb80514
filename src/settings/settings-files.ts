/** Which files hold settings, and where in them. */
import { posix } from 'node:path';
import { SETTINGS_SIZE } from '../base/settings-size.ts';
import { fieldsOf } from './fields.ts';
import type { Data, Keys, Located, SettingsHost, SettingsProblem } from './host.ts';

export interface SettingsFile extends Located {
  readonly data: Data;
  readonly lineOf: (keys: Keys) => number;
}

export interface DirectorySettings {
  readonly file: SettingsFile | undefined;
  readonly problems: readonly SettingsProblem[];
  readonly notes: readonly string[];
}

export const SETTINGS_FILES = [
  'fallacies.config.json',
  'fallacies.config.yaml',
  'fallacies.config.yml',
  'package.json',
  'fallacies.config.jsonc',
] as const;
export const DATA_FILE = /\.(?:jsonc?|ya?ml)$/;
export const ONLY_DATA = 'settings are JSON or YAML, and are never executed';
const UNSUPPORTED = /^(?:fallacies\.config\.(?:[cm]?[jt]s|json5|toml)|\.fallaciesrc(?:\.(?:[cm]?[jt]s|json[5c]?|ya?ml|toml))?)$/i;

/** The settings file of a directory, and what to say about other files there that look like one. */
export function settingsIn(host: SettingsHost, directory: string): DirectorySettings {
  const prefix = directory === '' ? '' : `${directory}/`;
  const [file, ...others] = SETTINGS_FILES.flatMap((name) => readIfPresent(host, prefix + name) ?? []);
  const advice = file === undefined ? 'use fallacies.config.json' : `${file.path} applies`;
  const names = host.directory(directory)?.names ?? [];
  const notes = names
    .filter((name) => UNSUPPORTED.test(name))
    .map((name) => `${prefix}${name} is not read: ${name.startsWith('.') ? 'that name is not supported' : ONLY_DATA}; ${advice}`);
  for (const name of names.filter(isInWrongCase)) notes.push(`${prefix}${name} is not read: its name must be in lower case; ${advice}`);
  const problems: SettingsProblem[] = [];
  for (const { path } of others) {
    const message = `'${file?.path ?? ''}' also exists: a directory can have only one settings file`;
    // Not an error, because repositories with both files passed before .jsonc was supported.
    if (path.endsWith('.jsonc')) notes.push(`${path} is not read: ${message}`);
    else problems.push({ path, line: 1, message });
  }
  return { file, problems, notes };
}

function isInWrongCase(name: string): boolean {
  const lower = name.toLowerCase();
  return name !== lower && lower !== 'package.json' && SETTINGS_FILES.some((known) => known === lower);
}

/** Reads a file that `extends` or `--config` names. A string says why it holds no settings. */
export function readNamed(host: SettingsHost, located: Located): SettingsFile | string {
  if (!DATA_FILE.test(located.path)) return `${ONLY_DATA}; name a .json, .jsonc, .yaml or .yml file`;
  const { parse, lineOf } = host.readLocated(located.path);
  return settingsPart({ ...located, data: parse(), lineOf }) ?? 'it has no "fallacies" key';
}

function readIfPresent(host: SettingsHost, path: string): SettingsFile | undefined {
  const data = host.isFile(path) ? host.readData(path) : undefined;
  return data && settingsPart({ path, isOutside: false, data, lineOf: (keys) => host.lineOf(path, keys) });
}

function settingsPart(file: SettingsFile): SettingsFile | undefined {
  if (posix.basename(file.path) !== 'package.json') return file;
  // A broken manifest is reported where manifests are read.
  const value = 'value' in file.data ? fieldsOf(file.data.value).fallacies : undefined;
  if (value === undefined) return undefined;
  const isTooLarge = JSON.stringify(value).length > SETTINGS_SIZE;
  const data = isTooLarge ? { error: `its "fallacies" key is larger than ${SETTINGS_SIZE / 1024} KiB`, line: 1 } : { value };
  return { ...file, data, lineOf: (keys) => file.lineOf(['fallacies', ...keys]) };
}
