/** Edits YAML by replacing ranges of its text. Printing the parsed document would reformat the lines that did not change. */
import { block, inline, quoted, type Value } from './yaml-format.ts';
import { startsWithTicketNumber, YamlSource, type Member, type Path } from './yaml-source.ts';

export class YamlEditor {
  #text: string;
  #source: YamlSource | undefined;
  readonly #lineEnding: string;

  /** The text must be a mapping with at least one key. */
  constructor(text: string) {
    this.#text = text;
    this.#lineEnding = lineEndingOf(text);
  }

  get text(): string {
    return this.#text;
  }

  get source(): YamlSource {
    return (this.#source ??= new YamlSource(this.#text));
  }

  /** Sets the value of a key, or appends to a list. Creates the parents that are missing or blank. */
  set(path: Path, value: Value): void {
    const parent = path.slice(0, -1);
    const key = path.at(-1);
    const addition = typeof key === 'string' ? { [key]: value } : [value];
    const existing = this.source.member(path);
    const last = this.source.members(parent).at(-1);
    if (existing) this.#replace(parent, existing, value);
    else if (last === undefined) this.set(parent, addition);
    else if (this.source.isFlow(parent)) this.#appendToFlow(last, oneLine(key, value));
    else this.#appendToBlock(parent, last, [this.#blockMember(parent, last, key, value)]);
  }

  /** Adds new members to a collection, without parsing the text again for each. */
  append(parent: Path, members: readonly (readonly [key: Path[number], value: Value])[]): void {
    // The first two settle the layout that the others follow.
    for (const [key, value] of members.slice(0, 2)) this.set([...parent, key], value);
    const rest = members.slice(2);
    const last = this.source.members(parent).at(-1);
    if (last === undefined || rest.length === 0) return;
    if (this.source.isFlow(parent)) {
      const separator = this.source.startsLine(last.start) ? `,${newLine(this.source.column(last.start))}` : ', ';
      this.#appendToFlow(last, rest.map(([key, value]) => oneLine(key, value)).join(separator));
    } else
      this.#appendToBlock(
        parent,
        last,
        rest.map(([key, value]) => this.#blockMember(parent, last, key, value)),
      );
  }

  rename(path: Path, key: string): void {
    const member = this.source.member(path);
    if (member) this.#splice(member.start, member.keyEnd, quoted(key));
  }

  /** Deletes a member. The comments around it stay, and with `keepComments` those inside it too. */
  delete(path: Path, { keepComments = false } = {}): void {
    const { source } = this;
    const member = source.member(path);
    if (member === undefined) return;
    const parent = path.slice(0, -1);
    if (source.isFlow(parent)) {
      this.#deleteFromFlow(parent, member);
      return;
    }
    const { start } = member;
    const end = source.lineEnd(member.end);
    const column = source.column(start);
    const comments = keepComments ? source.comments(start, end) : [];
    if (comments.length > 0) this.#splice(start, end, comments.join(newLine(column)));
    else if (!source.startsLine(start)) this.#splice(start, source.text.length - source.text.slice(end).trimStart().length, '');
    else if (end === source.text.length) this.#splice(start - column - 1, end, '');
    else this.#splice(start - column, end + 1, '');
  }

  // The methods below splice from back to front, so that the offsets of `source` stay valid.

  #replace(parent: Path, { key, start, keyEnd, end }: Member, value: Value): void {
    const { source } = this;
    const path = [...parent, key];
    const inFlow = source.isFlow(parent);
    const [firstChild] = source.members(path);
    const wasFlow = firstChild !== undefined && source.isFlow(path);
    if (typeof value === 'object' && !inFlow && !wasFlow) {
      const step = source.indentStep();
      const column = firstChild ? source.column(firstChild.start) : source.column(start) + step;
      this.#insert(source.lineEnd(end), indented(block(value, step), column));
      this.#splice(keyEnd, end, ':');
    } else {
      const wouldAbsorbComment = typeof value === 'string' && startsWithTicketNumber(source.text.slice(end).trimStart());
      this.#splice(keyEnd, end, `: ${wouldAbsorbComment ? quoted(value) : inline(value, inFlow)}`);
    }
    const displaced = source.comments(start, end).map((comment) => (inFlow ? ' ' : '') + comment + newLine(source.column(start)));
    this.#insert(start, displaced.join(''));
  }

  /** The lines of a new member of a block. An entry is written as `{ … }` if the one before it is. */
  #blockMember(parent: Path, last: Member, key: Path[number] | undefined, value: Value): readonly string[] {
    const followsFlowEntry = parent.length === 1 && this.source.isFlow([...parent, last.key]);
    if (followsFlowEntry) return [(typeof key === 'string' ? '' : '- ') + oneLine(key, value)];
    return block(typeof key === 'string' ? { [key]: value } : [value], this.source.indentStep());
  }

  #appendToBlock(parent: Path, last: Member, members: readonly (readonly string[])[]): void {
    const { source } = this;
    const column = source.column(last.start);
    let end = source.lineEnd(last.end);
    while (isCommentDeeperThan(column, source.restOfLine(end + 1))) end = source.lineEnd(end + 1);
    const previous = source.members(parent).at(-2);
    const hasBlankLines = previous !== undefined && source.text.slice(previous.end, last.start).includes('\n\n');
    this.#insert(end, members.map((lines) => (hasBlankLines ? '\n' : '') + indented(lines, column)).join(''));
  }

  #appendToFlow(last: Member, text: string): void {
    const { source } = this;
    const rest = source.restOfLine(last.end).trim();
    const hasOwnLine = source.startsLine(last.start) && /^,?\s*(?:#|$)/.test(rest);
    if (!hasOwnLine) {
      this.#insert(last.end, `, ${text}`);
      return;
    }
    const hasTrailingComma = rest.startsWith(',');
    this.#insert(source.lineEnd(last.end), newLine(source.column(last.start)) + text + (hasTrailingComma ? ',' : ''));
    if (!hasTrailingComma) this.#insert(last.end, ',');
  }

  /** Deletes the member with the comma after it, or else with the comma before it. */
  #deleteFromFlow(parent: Path, { start, end }: Member): void {
    const { source } = this;
    const next = source.nextToken(end);
    const hasComma = source.text[next] === ',';
    if (hasComma) this.#splice(next, next + 1, '');
    const previous = source.members(parent).findLast((member) => member.start < start);
    const spaceStart = source.text.slice(0, start).trimEnd().length;
    // The line break before it may end a comment, and must then stay for what follows.
    const keepsLine = source.startsLine(start) && !/^,?$/.test(source.restOfLine(end).trim());
    this.#splice(keepsLine ? start : spaceStart, end, '');
    if (hasComma || previous === undefined) return;
    const comma = source.nextToken(previous.end);
    this.#splice(comma, comma + 1, '');
  }

  #insert(offset: number, text: string): void {
    this.#splice(offset, offset, text);
  }

  #splice(start: number, end: number, text: string): void {
    const before = this.#text.slice(0, originalOffset(this.#text, start));
    const after = this.#text.slice(originalOffset(this.#text, end));
    this.#text = before + text.replaceAll('\n', this.#lineEnding) + after;
    this.#source = undefined;
  }
}

export function lineEndingOf(text: string): string {
  return /\r\n?|\n/.exec(text)?.[0] ?? '\n';
}

/** Each CRLF is one character of the normalised text. */
function originalOffset(text: string, normalised: number): number {
  let offset = normalised;
  for (let at = text.indexOf('\r\n'); at !== -1 && at < offset; at = text.indexOf('\r\n', at + 2)) offset++;
  return offset;
}

function oneLine(key: Path[number] | undefined, value: Value): string {
  return (typeof key === 'string' ? `${inline(key, true)}: ` : '') + inline(value, true);
}

function newLine(column: number): string {
  return `\n${' '.repeat(column)}`;
}

function indented(lines: readonly string[], column: number): string {
  return lines.map((line) => newLine(column) + line).join('');
}

function isCommentDeeperThan(column: number, line: string): boolean {
  return line.trimStart().startsWith('#') && line.indexOf('#') > column;
}
