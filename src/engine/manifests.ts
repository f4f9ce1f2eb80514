import type { BlindSpot, Deployment } from '../deployment/index.ts';
import { manifestProblem } from '../discover/index.ts';
import type { InputWarning } from './result.ts';
import type { ServiceScale } from '../link/index.ts';
import type { Repository } from './repository.ts';
import { deploymentOf, serviceScales } from './service-scales.ts';

const MANIFEST_OR_SCHEMA = /\.(?:ya?ml|toml|sql|prisma)$/i;
const YAML_OR_JSON = /\.(?:ya?ml|json)$/i;
/** No replica count is read from Terraform. */
const TERRAFORM = /\.tf(?:vars)?(?:\.json)?$/;

/** Gives the link stage access to manifests. A broken manifest gets a warning when it is read, since a finding may depend on it. */
export class Manifests {
  readonly #repository: Omit<Repository, 'classify'>;
  readonly #checked = new Map<string, InputWarning | undefined>();
  #deployment: Deployment | undefined;

  constructor(repository: Omit<Repository, 'classify'>) {
    this.#repository = repository;
  }

  get warnings(): readonly InputWarning[] {
    return [...this.#checked.values()].filter((warning) => warning !== undefined);
  }

  listDirectory(path: string): readonly string[] | undefined {
    return this.#repository.host.listDirectory(path);
  }

  readText(path: string): string | undefined {
    const text = this.#repository.host.readText(path);
    if (text === undefined && MANIFEST_OR_SCHEMA.test(path)) this.check(path);
    return text;
  }

  readDocuments(path: string): readonly unknown[] {
    if (YAML_OR_JSON.test(path)) this.check(path);
    return this.#repository.host.readDocuments(path);
  }

  /** The replica counts, which any file that declares workloads can change. */
  services(): readonly ServiceScale[] {
    for (const { at, affects } of this.#broken()) if (affects.includes('workloads') && !TERRAFORM.test(at.path)) this.check(at.path);
    return serviceScales(this.#deployed());
  }

  #deployed(): Deployment {
    return (this.#deployment ??= deploymentOf(this.#repository));
  }

  #broken(): readonly BlindSpot[] {
    return this.#deployed().blindSpots.filter(({ kind }) => kind === 'broken');
  }

  /** Records a warning if the manifest is broken. */
  check(given: string): void {
    const { host, settings } = this.#repository;
    const path = host.realPath(given);
    // The binder has a note for a broken package.json.
    if (this.#checked.has(path) || /(?:^|\/)package\.json$/.test(path) || !host.isFile(path)) return;
    const warning = this.#warningFor(path);
    this.#checked.set(path, warning && !settings.for(path).isIgnored(path) ? warning : undefined);
  }

  #warningFor(path: string): InputWarning | undefined {
    const { host } = this.#repository;
    const text = host.readText(path);
    if (text === undefined) return host.readSource(path).warning;
    const problem = YAML_OR_JSON.test(path) ? manifestProblem(path, text) : 'other format';
    if (typeof problem !== 'string') return problem && unread(path, problem.line, problem.reason);
    // Of all templates, only those of Helm are rendered.
    const spot = this.#broken().find(({ at, isHelmTemplate }) => at.path === path && (problem !== 'template' || isHelmTemplate === true));
    return spot && unread(path, spot.at.line, spot.reason.charAt(0).toLowerCase() + spot.reason.slice(1).replace(/[.;](?: .*)?$/, ''));
  }
}

function unread(path: string, line: number, reason: string): InputWarning {
  return { path, line, message: `findings that depend on this manifest may be missing: ${reason}` };
}
