import { discoverFiles, type Discovery } from '../discover/index.ts';
import type { AnalysisOptions } from './result.ts';
import { InputError } from '../base/input-error.ts';
import { compare } from './order.ts';
import type { Repository } from './repository.ts';

export interface FoundFiles extends Pick<Discovery, 'skipped' | 'unreadable' | 'unreadPackages' | 'warnings' | 'notes'> {
  /** Every source file of the repository, sorted. */
  readonly files: readonly string[];
  /** Vue, Svelte and Astro components. */
  readonly components: readonly string[];
  readonly isSelected: (path: string) => boolean;
}

/** The files on disk, and buffers that were never saved. */
export function findFiles({ host, settings }: Repository, { paths = [], buffers = new Map() }: AnalysisOptions): FoundFiles {
  const { files, components, selected, unmatched, skipped, unreadable, unreadPackages, warnings, notes } = discoverFiles(host, {
    select: paths,
    ignored: (path) => settings.for(path).isIgnored(path),
    unsaved: [...buffers.keys()],
  });
  if (unmatched.length > 0) {
    const named = unmatched.map((path) =>
      host.isIgnored(path) ? `${path} (ignored by git, or in a dependency or cache directory)` : path,
    );
    throw new InputError(`nothing matches ${named.join(', ')}`);
  }
  const known = new Set(files);
  const unsaved = [...buffers.keys()].filter((path) => !known.has(path));
  const wanted = new Set(selected);
  return {
    files: [...files, ...unsaved].sort(compare),
    components,
    skipped,
    // With `data/*` in .gitignore, nothing in that folder would be read anyway.
    unreadable: unreadable.filter((folder) => !host.isIgnored(`${folder}/index.js`)),
    unreadPackages,
    warnings,
    notes,
    isSelected: (path) => wanted.has(path),
  };
}
