/** Decides whether an occurrence of a name refers to a given declaration, or to another with the same name. */
import type { FieldFacts } from '../extract/index.ts';
import type { Declaration } from './declarations.ts';
import type { LinkedProgram, UserFile } from './input.ts';

/** `canvas.toBuffer` cannot call a protected method, whose receiver is `this`, `super` or an alias of `this`. */
const OTHER_RECEIVER = /(?<![\w$])(?!(?:this|super|self|that)[!?]?\.)[\w$]{1,100}[!?]?\.$/;

/** The keyword before a declared name: `const track = `, `function track(`. */
const DECLARED = /\b(?:const|let|var|function|class)\s{1,5}\*?$/;

/** The modifiers before a field name, such as `private readonly `. */
const MODIFIERS = /^(?:[a-z]{1,10} ){0,4}$/;

export function mayReferTo(
  program: LinkedProgram,
  { path, text }: Pick<UserFile, 'path' | 'text'>,
  at: number,
  declaration: Declaration,
): boolean {
  if (declaration.nonPublic === true && path !== declaration.path && OTHER_RECEIVER.test(textBefore(text, at))) return false;
  return !program.callsAnother(path, at + declaration.name.length, declaration);
}

/** Whether the name at this offset is being declared, and so is not a use of another file's export. */
export function isDeclarationAt(program: LinkedProgram, { path, text }: UserFile, at: number): boolean {
  return DECLARED.test(textBefore(text, at)) || declaresMember(program, path, at);
}

function textBefore(text: string, at: number): string {
  return text.slice(Math.max(0, at - 110), at);
}

/** `track() {}`, `private track = () => {}`. */
function declaresMember(program: LinkedProgram, path: string, at: number): boolean {
  const file = program.sources.file(path);
  if (file === undefined) return false;
  const namesField = ({ span: [start, end] }: FieldFacts): boolean => start <= at && at < end && MODIFIERS.test(file.text.slice(start, at));
  return (
    file.facts.functions.some(({ kind, nameSpan }) => kind === 'method' && nameSpan[0] === at) ||
    file.facts.classes.some(({ fields }) => fields.some(namesField))
  );
}
