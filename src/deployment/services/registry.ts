import type { DeployedService, Entry, Image, LambdaFunction, Language, ServiceEvidence, Workload } from '../deployment.ts';
import type { Repository } from '../repository.ts';
import { nameOf, sourcesIn } from './packages.ts';
import { areApart, areSame, saysBackground, type Start } from './starts.ts';

/** A service while evidence is collected. TypeScript counts as 'javascript' until the end. */
export interface Draft {
  name: string;
  aliases?: readonly string[];
  plainName?: string;
  copies?: readonly string[];
  /** The first process of its folder, which it may turn out to be a part of. */
  splitFrom?: Draft | undefined;
  untraced?: DeployedService['untraced'];
  directory: string;
  language: Language;
  entries: Entry[];
  image?: Image | undefined;
  platform?: DeployedService['platform'];
  hosting?: DeployedService['hosting'];
  readonly starts: Start[];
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
  /** Whether processes of one folder are kept apart although a command was not traced. */
  readonly splits: boolean;
  readonly #repository: Repository;
  /** Services that have a plain name only because they were found before `other`, with the name that tells them apart. */
  readonly #twins: { readonly draft: Draft; readonly plain: string; readonly name: string; readonly other: Draft }[] = [];

  constructor(repository: Repository, splits: boolean) {
    this.#repository = repository;
    this.splits = splits;
  }

  add(code: Code, evidence: ServiceEvidence, name?: string, start?: Start): Draft {
    const { directory, language, entry, image } = code;
    const here = this.drafts.filter((other) => other.directory === directory && other.language === language);
    const untold = here.filter(({ entries }) => entry === undefined || entries.length === 0);
    const draft =
      here.find(({ entries }) => entries.some(({ path }) => path === entry?.path)) ??
      this.oneOf(untold, code, name ?? nameOf(this.#repository, directory), start);
    if (entry && draft.entries.length === 0) draft.entries.push(entry);
    if (start) draft.starts.push(start);
    draft.image ??= image;
    addEvidence(draft, evidence);
    return draft;
  }

  /** Among services that entry files cannot tell from it, the one that `start` describes. Otherwise a new one. */
  oneOf(candidates: readonly Draft[], code: Code, name: string, start: Start | undefined): Draft {
    const [first] = candidates;
    if (start === undefined || !this.splits || code.language !== 'javascript') {
      const isOfFamily = ({ splitFrom }: Draft): boolean => splitFrom === first;
      const main = first && saysBackground(first.name) ? candidates.find((one) => isOfFamily(one) && !saysBackground(one.name)) : undefined;
      return main ?? first ?? this.create(name, code);
    }
    return (
      candidates.find(({ starts }) => starts.some((other) => areSame(start, other))) ??
      candidates.find(({ starts }) => !starts.some((other) => areApart(start, other))) ??
      Object.assign(this.create(name, code), { splitFrom: first?.splitFrom ?? first })
    );
  }

  /** A name that is taken is replaced by the directory, or else numbered. */
  create(wanted: string, { directory, language }: Code): Draft {
    const isTaken = (name: string): boolean => name === '' || this.drafts.some((draft) => draft.name === name);
    let name = isTaken(wanted) ? directory.replaceAll('/', '-') : wanted;
    for (let number = 2; isTaken(name); number += 1) name = `${wanted}-${String(number)}`;
    const draft: Draft = { name, directory, language, entries: [], starts: [], evidence: [], workloads: [], functions: [] };
    const first = this.drafts.find((other) => other.name === wanted && other.directory !== directory);
    if (first && wanted === nameOf(this.#repository, first.directory)) this.addTwin(first, first.directory.replaceAll('/', '-'), draft);
    this.drafts.push(draft);
    return draft;
  }

  /** `draft` is to be called `name`, if `other` stays a service too. */
  addTwin(draft: Draft, name: string, other: Draft): void {
    this.#twins.push({ draft, plain: draft.name, name, other });
  }

  /** Renames the first of each pair of twins, or only those that get one of `names`. Settings have the last word. */
  qualifyTwins(names?: readonly string[]): void {
    for (const { draft, plain, name, other } of this.#twins) {
      const isAmbiguous = draft.name === plain && this.drafts.includes(draft) && this.drafts.includes(other);
      const isConfigured = draft.evidence.some(({ kind }) => kind === 'settings');
      if (!isAmbiguous || isConfigured || names?.includes(name) === false) continue;
      this.rename(draft, name);
      draft.plainName = plain;
    }
  }

  /** Stored reviews, answers and settings may use the earlier name, so it stays as an alias. A name that is taken changes nothing. */
  rename(draft: Draft, name: string): void {
    if (name === '' || this.drafts.some((other) => other.name === name)) return;
    draft.aliases = [...(draft.aliases ?? []), draft.name];
    draft.name = name;
  }

  /** Gives the workloads of `other` to `draft`. */
  absorb(draft: Draft, other: Draft): void {
    draft.workloads.push(...other.workloads);
    draft.image ??= other.image;
    for (const evidence of other.evidence) addEvidence(draft, evidence);
    for (const one of this.drafts) if (one.splitFrom === other) one.splitFrom = one === draft ? undefined : draft;
    this.remove([other]);
  }

  remove(drafts: readonly Draft[]): void {
    this.drafts.splice(0, this.drafts.length, ...this.drafts.filter((draft) => !drafts.includes(draft)));
  }

  finish(): DeployedService[] {
    return this.drafts
      .map((draft): DeployedService => {
        const { name, copies, directory, language, entries, untraced, evidence, workloads, functions, image, platform, hosting } = draft;
        const files = entries.length > 0 && !untraced ? entries.map(({ path }) => path) : sourcesIn(this.#repository, directory);
        const isTyped = language === 'javascript' && files.some((file) => /\.[cm]?tsx?$/.test(file));
        const aliases = draft.aliases?.filter((alias) => !this.drafts.some((other) => other.name === alias));
        const deployed = { evidence, workloads, functions, image, platform, hosting };
        const names = { name, aliases, plainName: draft.plainName, copies };
        return { ...names, directory, language: isTyped ? 'typescript' : language, entries, untraced, ...deployed };
      })
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }
}

/** Adds evidence unless the service has it already. */
export function addEvidence(draft: Draft, evidence: ServiceEvidence): void {
  const isKnown = draft.evidence.some(({ at }) => at.path === evidence.at.path && at.line === evidence.at.line);
  if (!isKnown) draft.evidence.push(evidence);
}
