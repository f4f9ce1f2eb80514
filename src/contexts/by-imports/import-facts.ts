import { isClientOnly } from '../client-only.ts';
import type { Classification } from '../host.ts';
import { keepsRunning } from '../keeps-running.ts';
import { importsForRendering } from '../mixed-files.ts';
import { mayBeCommand } from '../run-directly.ts';
import { usesBrowser, type TextSignals } from '../text-signals.ts';
import { namedImports, typeOnlyImports, typesBesideValues, type NamedImport } from '../type-only-imports.ts';
import { loadPatternsOf } from './loaded-folders.ts';

type FactName = Exclude<keyof ImportFacts, 'equals' | 'known' | 'agreesWith'>;

/** Some of the facts, as plain data. */
export type KnownImportFacts = { [Name in FactName]?: ImportFacts[Name] };

/** All that reclassification reads from the text of a file. Each fact is computed once, on demand. */
export class ImportFacts {
  readonly #path: string;
  readonly #signals: TextSignals;
  readonly #computedSpecifiers: () => readonly string[];
  readonly #known: KnownImportFacts;

  /** `known` must come from the same path and text. */
  constructor(path: string, signals: TextSignals, computedSpecifiers: () => readonly string[], known: KnownImportFacts = {}) {
    this.#known = { ...known };
    this.#path = path;
    this.#signals = signals;
    this.#computedSpecifiers = computedSpecifiers;
  }

  /** Specifiers of the run-time imports. */
  get imports(): readonly string[] {
    return (this.#known.imports ??= this.#signals.imports());
  }

  /** What it loads by a computed path or a glob, with `*` for each unknown part: `../scripts/*`. */
  get loadPatterns(): readonly string[] {
    return (this.#known.loadPatterns ??= loadPatternsOf(this.#computedSpecifiers(), this.#signals.text));
  }

  /** The imports that a page uses only for rendering. */
  get renderOnlyImports(): readonly string[] {
    return (this.#known.renderOnlyImports ??= importsForRendering(this.#path, this.#signals));
  }

  /** The imports that TypeScript drops although they are not written as `import type`. */
  get typeOnlyImports(): readonly string[] {
    return (this.#known.typeOnlyImports ??= typeOnlyImports(this.#signals.text));
  }

  get namedImports(): readonly NamedImport[] {
    return (this.#known.namedImports ??= namedImports(this.#signals.text));
  }

  get typesBesideValues(): readonly string[] {
    return (this.#known.typesBesideValues ??= typesBesideValues(this.#signals.text));
  }

  get isClientOnly(): boolean {
    return (this.#known.isClientOnly ??= isClientOnly(this.#path, this.#signals));
  }

  get mayBeCommand(): boolean {
    return (this.#known.mayBeCommand ??= mayBeCommand(this.#path, this.#signals.text));
  }

  get keepsRunning(): boolean {
    return (this.#known.keepsRunning ??= keepsRunning(this.#signals.text, this.#signals));
  }

  /** Whether it uses `window` or `document` unconditionally. */
  get usesPage(): boolean {
    const { text } = this.#signals;
    return (this.#known.usesPage ??= (text.includes('window.') || text.includes('document.')) && usesBrowser(this.#signals));
  }

  /** The facts that were computed so far. */
  known(): KnownImportFacts {
    return { ...this.#known };
  }

  /** Whether this text has the same values for those facts. */
  agreesWith(known: KnownImportFacts): boolean {
    return Object.entries(known).every(([name, value]) => JSON.stringify(this[name as FactName]) === JSON.stringify(value));
  }

  equals(other: ImportFacts): boolean {
    return this === other || JSON.stringify(this.#all()) === JSON.stringify(other.#all());
  }

  /** The return type keeps a new fact from being left out of the comparison. */
  #all(): Pick<ImportFacts, FactName> {
    const { imports, renderOnlyImports, usesPage } = this;
    return {
      imports,
      renderOnlyImports,
      usesPage,
      loadPatterns: this.loadPatterns,
      typeOnlyImports: this.typeOnlyImports,
      namedImports: this.namedImports,
      typesBesideValues: this.typesBesideValues,
      isClientOnly: this.isClientOnly,
      mayBeCommand: this.mayBeCommand,
      keepsRunning: this.keepsRunning,
    };
  }
}

export interface Importing {
  readonly path: string;
  readonly importFacts: ImportFacts;
  readonly entry?: Classification['entry'];
}

/** Whether only the browser code of a mixed route file uses the import. */
export function isRenderOnly({ entry, importFacts }: Importing, specifier: string): boolean {
  return entry === 'parts' && importFacts.renderOnlyImports.includes(specifier);
}
