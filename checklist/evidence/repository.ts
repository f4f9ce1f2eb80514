import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Repository } from '../model/review.ts';
import { createFileHost, DISK, gitDirectoryOf, git as runGit, type FileSystem, type GitDirectory } from '../../src/discover/index.ts';

/** Name, commit and forge of a clone, read from its `.git`: git itself is needed only for the commit of a reftable. */
export function readRepository(root: string, fileSystem = DISK): Repository {
  const git = fileSystem.stat(path.join(root, '.git')) && gitDirectoryOf(root, read);
  if (git === undefined) return localIdentity(root, fileSystem);
  const commit = headCommit(git, root);
  const remote = parseRemote(originUrl(git) ?? '');
  const files = commit === undefined ? undefined : remote && filesOn(remote, commit);
  return {
    ...(remote ? { name: `${remote.owner}/${remote.name}` } : localIdentity(root, fileSystem)),
    ...(commit !== undefined && { commit }),
    ...(files !== undefined && { files }),
  };
}

/** The same in every clone, whichever protocol it uses. Undefined without a remote. */
export function originOf(root: string): string | undefined {
  const git = DISK.stat(path.join(root, '.git')) && gitDirectoryOf(root, read);
  const url = git && originUrl(git);
  const remote = parseRemote(url ?? '');
  return remote === undefined ? url : `${remote.host}/${remote.owner}/${remote.name}`;
}

function localIdentity(root: string, fileSystem: FileSystem): Repository {
  const data = createFileHost(root, { fileSystem }).readData('package.json');
  const manifest = data && 'value' in data ? data.value : undefined;
  const name = typeof manifest === 'object' && manifest !== null && 'name' in manifest ? manifest.name : undefined;
  return { name: path.basename(root) || 'project', ...(typeof name === 'string' && { package: name }) };
}

const COMMIT = /^[0-9a-f]{40}(?:[0-9a-f]{24})?$/;
/** What `HEAD` names if the references are in a reftable, which is a binary format. */
const REFTABLE_HEAD = 'refs/heads/.invalid';

function headCommit({ own, common }: GitDirectory, root: string): string | undefined {
  const head = read(path.join(own, 'HEAD'))?.trim() ?? '';
  const ref = /^ref: (refs\/[^\s]+)$/.exec(head)?.[1];
  const commitAt = (name: string): string => read(path.join(common, name))?.trim() ?? packedRef(common, name);
  const commit = ref === undefined ? head : ref === REFTABLE_HEAD ? askGit(root) : commitAt(ref);
  return COMMIT.test(commit) ? commit : undefined;
}

function askGit(root: string): string {
  try {
    return runGit(root, ['rev-parse', 'HEAD'], process.env).stdout.trim();
  } catch {
    return '';
  }
}

function packedRef(common: string, ref: string): string {
  const line = read(path.join(common, 'packed-refs'))
    ?.split('\n')
    .find((one) => one.endsWith(` ${ref}`));
  return line?.slice(0, line.indexOf(' ')) ?? '';
}

function originUrl({ common }: GitDirectory): string | undefined {
  const section = /^\[remote "origin"\]\n((?:[ \t].*\n?)*)/m.exec(read(path.join(common, 'config'))?.replaceAll('\r\n', '\n') ?? '')?.[1];
  return /^\s*url\s*=\s*(\S+)\s*$/m.exec(section ?? '')?.[1];
}

interface Remote {
  readonly host: string;
  readonly owner: string;
  readonly name: string;
}

/** Host, owner and name alone: what else an address carries (user, token, port) is left out. */
function parseRemote(url: string): Remote | undefined {
  const found =
    /^(?:(?:https?|ssh|git):\/\/(?:[^@/]*@)?([\w.-]+)(?::\d+)?\/|(?:[\w-]+@)?([\w.-]+):)((?:[\w.~-]+\/)*[\w.~-]+)\/([\w.~-]+?)(?:\.git)?\/?$/.exec(
      url,
    );
  if (!found) return undefined;
  const [, inUrl, inShort, owner = '', name = ''] = found;
  return { host: (inUrl ?? inShort ?? '').toLowerCase(), owner, name };
}

/** Where the forges that are known by the name of their host show a file. */
function filesOn({ host, owner, name }: Remote, commit: string): string | undefined {
  if (host.startsWith('github.')) return `https://${host}/${owner}/${name}/blob/${commit}/`;
  if (host.startsWith('gitlab.')) return `https://${host}/${owner}/${name}/-/blob/${commit}/`;
  if (/^(gitea|codeberg)\./.test(host)) return `https://${host}/${owner}/${name}/src/commit/${commit}/`;
  return undefined;
}

function read(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
