/** The flags of `check`, and the combinations that it refuses. */
import { InputError } from '../../base/input-error.ts';
import type { Outcome } from '../../report/index.ts';
import type { Threshold } from '../threshold.ts';
import type { RuleSelection } from './analyse-selection.ts';
import type { CacheFlags } from '../cache-directory.ts';
import type { ChangeFlags } from './pre-commit.ts';

export interface CheckOptions extends RuleSelection, CacheFlags, ChangeFlags {
  readonly format: 'terminal' | 'compact' | 'json' | 'sarif' | 'github' | 'gitlab' | 'md';
  readonly baseline: boolean;
  readonly sarifCategory?: string;
  readonly sarifOmitSuppressed?: boolean;
  readonly sarifGitRoot?: boolean;
  readonly show?: readonly ('unknown' | 'hotspots' | 'risks' | 'places')[];
  readonly failOn: Threshold;
  readonly failOnEmpty?: boolean;
  readonly quiet?: boolean;
  readonly long?: boolean;
  readonly stdin?: boolean;
  readonly stdinFilename?: string;
  readonly strictInput?: boolean;
  readonly strictSuppressions?: boolean;
  readonly summaryFile?: string;
  readonly output?: string;
  /** With `--all-roots`, the path of this root in the outermost one. */
  readonly pathPrefix?: string;
  /** With `--all-roots`, the directory in which the user started it. */
  readonly startedIn?: string;
  /** With `--all-roots`, takes the outcome of this root. */
  readonly onOutcome?: (outcome: Outcome) => void;
}

export function validateSarifFlags({ format, sarifCategory, sarifOmitSuppressed, sarifGitRoot }: CheckOptions): void {
  if (format !== 'sarif' && (sarifCategory !== undefined || sarifOmitSuppressed || sarifGitRoot)) {
    throw new InputError('--sarif-category, --sarif-omit-suppressed and --sarif-git-root need --format sarif');
  }
}

export function validateShow({ format, newSince, show = [] }: CheckOptions): void {
  if (show.includes('places') && newSince === undefined) {
    throw new InputError('--show places needs --new-since, such as --new-since main; `fallacies review` lists all hotspots');
  }
  if (show.includes('places') && (format === 'sarif' || format === 'gitlab')) {
    throw new InputError('--show places needs --format terminal, compact, json, markdown or github');
  }
  if (show.includes('hotspots') && !['terminal', 'json', 'compact'].includes(format)) {
    throw new InputError('--show hotspots needs --format terminal, compact or json');
  }
}
