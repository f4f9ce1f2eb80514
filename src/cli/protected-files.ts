/** Decides which existing files a report must not replace. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { decodeText, isSourcePath, LIMITS, parseData } from '../discover/index.ts';

const NAMES: readonly (readonly [RegExp, string])[] = [
  [/^design-review\.ya?ml$/, 'an answers file'],
  [/^fallacies\.config\./, 'a settings file'],
  [/^fallacies-baseline\.json$/, 'a baseline'],
  [/\.lockb?$|^(?:package-lock\.json|npm-shrinkwrap\.json|pnpm-lock\.yaml)$/, 'a lock file'],
  [/^(?:package|[jt]sconfig(?:\..+)?|deno|lerna|nx|turbo|vercel|wrangler|firebase|cdk|serverless|nest-cli)\.jsonc?$/, 'a manifest'],
  [/\.(?:vue|svelte|astro|sql|prisma|proto|graphql|sh|py|go|rb|java|rs)$/, 'a source file'],
];
const CONFIGURATION = /\.(?:ya?ml|jsonc|toml|tf|tfvars|hcl|tpl|conf|dockerfile)$|^(?:(?:docker|container|proc|make)file|\.env)(?:\.|$)/;
/** Top-level keys of answers, settings, baselines, manifests and lock files, which identify them under any name. */
const INPUT_KEYS = new Set(
  `$schema version answers hotspots risks triage findings root preset rules suggestedTimeout clients contexts ignore services deployment
  decisionRecordDays strictInput extends overrides name dependencies lockfileVersion compilerOptions apiVersion Resources resource
  containerDefinitions apps bindings`.split(/\s+/),
);
const JSON_REPORT = /"(?:tool|driver)":\s*\{\s*"name":\s*"fallacies"|^\[\s*(?:\]|\{[^{}]*"check_name")/;

/** Why the file must be kept, as a clause. `inputs` are files that the command reads. Devices and pipes are never protected. */
export function whyProtected(file: string, inputs: readonly string[]): string | undefined {
  const stats = statSync(file, { throwIfNoEntry: false, bigint: true });
  // Without a link, it is a deleted file behind /dev/stdout.
  if (!stats?.isFile() || stats.nlink === 0n) return undefined;
  const inputStats = inputs.map((input) => statSync(input, { throwIfNoEntry: false, bigint: true }));
  if (inputStats.some((input) => input?.ino === stats.ino && input.dev === stats.dev)) return 'an input of this command';
  const names = [file, realpathSync(file)].map((one) => path.basename(one).toLowerCase());
  if (names.some(isSourcePath)) return 'a source file';
  const named = NAMES.find(([pattern]) => names.some((name) => pattern.test(name)));
  if (named) return named[1];
  if (stats.size === 0n) return undefined;
  const text = stats.size > LIMITS.lockOrJsonSize ? '' : decodeText(readFileSync(file));
  const head = text.slice(0, 2000);
  if (/^[[{]/.test(head) && JSON_REPORT.test(head)) return undefined;
  if (hasInputKeys(text)) return 'answers, settings, a baseline or a manifest';
  return names.some((name) => CONFIGURATION.test(name)) ? 'a configuration file' : undefined;
}

function hasInputKeys(text: string): boolean {
  const json = /^\s*[{/]/.test(text) ? parseData('output.json', text) : undefined;
  if (json && 'value' in json) return Object.keys(json.value ?? {}).some((key) => INPUT_KEYS.has(key));
  // YAML, or JSON with a syntax error, is judged by its first key.
  const firstKey = /^[\s{]*["']?([$\w]+)["']?:/.exec(text.replace(/^(?:#|\/\/|---|by:|on:).*/gm, ''))?.[1];
  return INPUT_KEYS.has(firstKey ?? '');
}
