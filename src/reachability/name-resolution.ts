/** Decides whether an occurrence of a name refers to a given declaration, or to another with the same name. */
import type { FieldFacts } from '../extract/index.ts';
import type { Declaration } from './declarations.ts';
import type { LinkedProgram } from './input.ts';
import type { Source } from './syntax/source.ts';
import { codeBefore } from './syntax/views.ts';

/** `canvas.toBuffer` cannot call a protected method, whose receiver is `this`, `super` or an alias of `this`. */
const OTHER_RECEIVER = /(?<![\w$])(?!(?:this|super|self|that)[!?]?\.)[\w$]{1,100}[!?]?\.$/;

/** The keyword before a declared name: `const track = `, `function track(`. */
const DECLARED = /\b(?:const|let|var|function|class)[ \t]\*?$/;

/** The modifiers before a field name, such as `private readonly `. */
const MODIFIERS = /^(?:[a-z]{1,10} ){0,4}$/;

export function mayReferTo(program: LinkedProgram, file: Source, at: number, declaration: Declaration): boolean {
  const { path } = file;
  if (declaration.nonPublic === true && path !== declaration.path && OTHER_RECEIVER.test(codeBefore(file, at))) return false;
  return !program.callsAnother(path, at + declaration.name.length, declaration);
}

/** Whether the name at this offset is being declared, and so is not a use of another file's export. */
export function isDeclarationAt(program: LinkedProgram, file: Source, at: number): boolean {
  return DECLARED.test(codeBefore(file, at)) || declaresMember(program, file.path, at);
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
