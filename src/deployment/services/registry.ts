import type { DeployedService, Entry, Image, LambdaFunction, Language, ServiceEvidence, Workload } from '../deployment.ts';
import type { Repository } from '../repository.ts';
import { nameOf, sourcesIn } from './packages.ts';

/** A service while evidence is collected. TypeScript counts as 'javascript' until the end. */
export interface Draft {
  name: string;
  aliases?: readonly string[];
  untraced?: DeployedService['untraced'];
  directory: string;
  language: Language;
  entries: Entry[];
  image?: Image | undefined;
  platform?: DeployedService['platform'];
  hosting?: DeployedService['hosting'];
  readonly evidence: ServiceEvidence[];
  readonly workloads: Workload[];
  readonly functions: LambdaFunction[];
}

/** The code that a piece of evidence points to. */
export interface Code {
  readonly directory: string;
  readonly language: Language;
  readonly entry?: Entry | undefined;
  readonly image?: Image | undefined;
}

/** The services found so far. Evidence for the same directory and entry is evidence for one service. */
export class Registry {
  readonly drafts: Draft[] = [];
  readonly #repository: Repository;

  constructor(repository: Repository) {
    this.#repository = repository;
  }

  add(code: Code, evidence: ServiceEvidence, name?: string): Draft {
    const { directory, language, entry, image } = code;
    const draft =
      this.drafts.find(
        (other) =>
          other.directory === directory &&
          other.language === language &&
          (entry === undefined || other.entries.length === 0 || other.entries.some(({ path }) => path === entry.path)),
      ) ?? this.create(name ?? nameOf(this.#repository, directory), code);
    if (entry && draft.entries.length === 0) draft.entries.push(entry);
    draft.image ??= image;
    addEvidence(draft, evidence);
    return draft;
  }

  /** A name that is taken is replaced by the directory, or else numbered. */
  create(wanted: string, { directory, language }: Code): Draft {
    const isTaken = (name: string): boolean => name === '' || this.drafts.some((draft) => draft.name === name);
    let name = isTaken(wanted) ? directory.replaceAll('/', '-') : wanted;
    for (let number = 2; isTaken(name); number += 1) name = `${wanted}-${String(number)}`;
    const draft: Draft = { name, directory, language, entries: [], evidence: [], workloads: [], functions: [] };
    this.drafts.push(draft);
    return draft;
  }

  /** Stored reviews, answers and settings may use the earlier name, so it stays as an alias. A name that is taken changes nothing. */
  rename(draft: Draft, name: string): void {
    if (name === '' || this.drafts.some((other) => other.name === name)) return;
    draft.aliases = [...(draft.aliases ?? []), draft.name];
    draft.name = name;
  }

  remove(drafts: readonly Draft[]): void {
    this.drafts.splice(0, this.drafts.length, ...this.drafts.filter((draft) => !drafts.includes(draft)));
  }

  finish(): DeployedService[] {
    return this.drafts
      .map((draft): DeployedService => {
        const { entries, directory, language } = draft;
        const files = entries.length > 0 && !draft.untraced ? entries.map(({ path }) => path) : sourcesIn(this.#repository, directory);
        const isTyped = language === 'javascript' && files.some((file) => /\.[cm]?tsx?$/.test(file));
        const aliases = draft.aliases?.filter((alias) => !this.drafts.some(({ name }) => name === alias));
        return { ...draft, aliases, language: isTyped ? 'typescript' : language };
      })
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }
}

/** Adds evidence unless the service has it already. */
export function addEvidence(draft: Draft, evidence: ServiceEvidence): void {
  const isKnown = draft.evidence.some(({ at }) => at.path === evidence.at.path && at.line === evidence.at.line);
  if (!isKnown) draft.evidence.push(evidence);
}
