/** Parses what a template printed, keeping the known parts around those that could not be evaluated. */
import type { Topic } from '../deployment.ts';
import { CLUSTER_TOPICS, topicsIn } from '../kubernetes/resource.ts';
import type { Repository } from '../repository.ts';
import { Tree, UNRESOLVED } from '../tree.ts';
import { renderWith } from '../variants.ts';
import { parseYaml, type ParsedYaml } from '../yaml.ts';
import type { RenderedLine } from './render.ts';

/** Fields that no check reads. */
const UNREAD_FIELDS = new Set([
  'apiVersion',
  'affinity',
  'tolerations',
  'nodeSelector',
  'topologySpreadConstraints',
  'securityContext',
  'imagePullSecrets',
  'imagePullPolicy',
  'serviceAccountName',
  'priorityClassName',
  'initContainers',
  'volumeMounts',
]);
/** Fields whose unknown value is worth a blind spot. An image tag or a generated password is not. */
const JUDGED_FIELD = /^(?:kind|spec|resources|containers|lifecycle|timeout|retries)$|(?:[rR]eplicas|Probe|Seconds)$/;

/** The documents in the output of one template. */
export function parseOutput(repository: Repository, path: string, output: readonly RenderedLine[]): Tree[] {
  const hidden: { line: number; topics: readonly Topic[] }[] = [];
  const documents = splitDocuments(output).flatMap((lines) => {
    const kinds = textOf(lines).match(/^kind: ["']?(?!List)[A-Z]\w*/gm);
    const topics = kinds ? topicsIn(kinds.join('\n')) : CLUSTER_TOPICS;
    const parsed = parse(path, placeUnknownBlocks(lines));
    const [error] = parsed.errors;
    const uncertain = lines.find(isUncertain);
    if (error === undefined) hidden.push(...hiddenIn(lines, topics));
    else if (uncertain === undefined)
      repository.report('broken', error.at, 'The Helm template does not give valid YAML.', topics, { isHelmTemplate: true });
    else {
      hidden.push({ line: uncertain.line, topics });
      return parse(path, withoutUncertain(lines)).documents.map(markIncomplete);
    }
    return parsed.documents;
  });
  const first = hidden.find(({ topics }) => topics.length > 0);
  if (first) {
    const reason = `Part of the Helm template cannot be evaluated statically; ${renderWith('helm template')}`;
    repository.report('dynamic', { path, line: first.line }, reason, [...new Set(hidden.flatMap(({ topics }) => topics))]);
  }
  return documents;
}

/** Without blank lines and comments. */
function splitDocuments(output: readonly RenderedLine[]): RenderedLine[][] {
  const documents: RenderedLine[][] = [[]];
  for (const line of output) {
    // Helm also splits where trimming has joined the separator to the next line: `---apiVersion: v1`.
    if (line.text.startsWith('---')) documents.push([]);
    const text = line.text.replace(/^--- */, '');
    if (!/^\s*(?:#|$)/.test(text)) documents.at(-1)?.push({ ...line, text });
  }
  return documents;
}

function textOf(lines: readonly RenderedLine[]): string {
  return lines.map(({ text }) => text).join('\n');
}

function parse(path: string, lines: readonly RenderedLine[]): ParsedYaml {
  return parseYaml(path, textOf(lines), (line) => lines[line - 1] ?? { line: 1 });
}

function isUnknownBlock({ text }: RenderedLine): boolean {
  return text.replaceAll(UNRESOLVED, '').trim() === '';
}

function isUncertain({ text, conditional }: RenderedLine): boolean {
  return conditional === true || text.includes(UNRESOLVED);
}

function indentOf({ text }: RenderedLine): number {
  return text.search(/\S/);
}

/** The column after any list markers. */
function keyColumnOf({ text }: RenderedLine): number {
  return text.search(/[^\s-]|$/);
}

function isItem({ text }: RenderedLine): boolean {
  return /^\s*-(?:\s|$)/.test(text);
}

/** An unknown block becomes an unknown item of the list around it, or an unknown key, which marks its map as incomplete. */
function placeUnknownBlocks(lines: readonly RenderedLine[]): RenderedLine[] {
  const known = lines.filter((line) => !isUnknownBlock(line));
  // The last key and the last item at each indentation that is still open.
  let open: RenderedLine[] = [];
  let passed = 0;
  return lines.flatMap((line) => {
    if (!isUnknownBlock(line)) {
      open = [
        ...open.filter(
          (outer) =>
            indentOf(outer) <= indentOf(line) &&
            keyColumnOf(outer) <= keyColumnOf(line) &&
            (indentOf(outer) < indentOf(line) || isItem(outer) !== isItem(line)),
        ),
        line,
      ];
      passed += 1;
      return line;
    }
    const next = known[passed];
    // `{{ include "env" . }}` at the margin brings its own indentation, and must not adopt the lines after it.
    const indent = Math.max(indentOf(line), next ? indentOf(next) : 0);
    const item = { ...line, text: `${' '.repeat(indent)}- ${UNRESOLVED}` };
    const key = { ...line, text: `${' '.repeat(indent)}${UNRESOLVED}:` };
    if (next && isItem(next) && indentOf(next) === indent) return item;
    if (!open.some((outer) => isItem(outer) && indentOf(outer) === indent)) return key;
    open = open.filter((outer) => indentOf(outer) <= indent);
    if (!open.some((outer) => keyColumnOf(outer) === indent)) return item;
    // After a list that is not indented below its key, the block can continue either.
    open.pop();
    return [item, key];
  });
}

/** Leaves out each uncertain line and what is nested in it. */
function withoutUncertain(lines: readonly RenderedLine[]): RenderedLine[] {
  let dropBelow = Infinity;
  return lines.filter((line) => {
    if (isUnknownBlock(line) || indentOf(line) > dropBelow) return false;
    dropBelow = isUncertain(line) ? indentOf(line) : Infinity;
    return !isUncertain(line);
  });
}

function markIncomplete(document: Tree): Tree {
  return document.transform((tree) =>
    tree.content.fields !== undefined || !tree.exists ? Tree.map(tree.at, tree.entries, 'generated by a template') : tree,
  );
}

/** What each uncertain line can hide, judged by the fields that it is nested in. */
function hiddenIn(lines: readonly RenderedLine[], topics: readonly Topic[]): { line: number; topics: readonly Topic[] }[] {
  let open: { column: number; key: string }[] = [];
  return lines.flatMap((line) => {
    const column = keyColumnOf(line);
    const key = /^\w+(?=:)/.exec(line.text.slice(column))?.[0] ?? '';
    open = [...open.filter((outer) => outer.column < column), { column, key }];
    if (!isUncertain(line)) return [];
    const isIn = (field: string): boolean => open.some((outer) => outer.key === field);
    if (open.some((outer) => UNREAD_FIELDS.has(outer.key)) || (isIn('annotations') && !topics.includes('routes'))) return [];
    if (line.conditional !== true && !isUnknownBlock(line) && !JUDGED_FIELD.test(key) && !isIn('limits')) return [];
    return { line: line.line, topics: isIn('env') || isIn('envFrom') ? topics.filter((topic) => topic === 'environment') : topics };
  });
}
