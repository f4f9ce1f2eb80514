import * as fc from 'fast-check';

/** Text that means something to at least one reader. */
const FRAGMENTS = [
  ...Array.from('{}[]()<>"\'`\\/:;,.*&!|#$%@?=- \t\r\n\0\uFEFF\ud800'),
  '${',
  '{{',
  '}}',
  '/*',
  '-- ',
  '\n---\n',
  '&a ',
  '*a',
  '<<: ',
  '../',
  '=>',
  '...',
  'await ',
  '(',
  ' WHERE ',
  '{{ end }}',
];
const VALUES = ['null', '[]', '{}', '[null]', '""', '0', '-1', '1e999', 'true', '__proto__', '"__proto__"', 'constructor', '"."', '"*"'];
const TOKEN = /"[^"\n]*"|\w+|\s+|./gs;
const WORD = /\w+|\s+|./gs;

const mutation = fc.record({
  kind: fc.constantFrom('delete', 'insert', 'value', 'swap', 'copy', 'repeat', 'cut'),
  at: fc.noBias(fc.nat()),
  from: fc.noBias(fc.nat()),
  length: fc.integer({ min: 1, max: 8 }),
  withinStrings: fc.boolean(),
});

type Mutation = typeof mutation extends fc.Arbitrary<infer T> ? T : never;

function mutate(text: string, { kind, at, from, length, withinStrings }: Mutation): string {
  const tokens: readonly string[] = text.match(withinStrings ? WORD : TOKEN) ?? [''];
  const index = at % tokens.length;
  const pick = (choices: readonly string[]): string => choices[from % choices.length] ?? '';
  const span = (start: number): string => tokens.slice(start, start + length).join('');
  const insert = (added: string): string => tokens.toSpliced(index, 0, added).join('');
  // Replacing a word usually keeps the syntax valid, so the input gets past the parser.
  const word = tokens.findIndex((token, position) => position >= index && /\w/.test(token));
  switch (kind) {
    case 'delete':
      return tokens.toSpliced(index, length).join('');
    case 'insert':
      return insert(pick(FRAGMENTS));
    case 'value':
      return tokens.with(word, pick(VALUES)).join('');
    case 'swap':
      return tokens.with(word, pick(tokens.filter((token) => /\w/.test(token)))).join('');
    case 'copy':
      return insert(span(from % tokens.length));
    case 'repeat':
      return insert(span(index).slice(0, 40).repeat(40));
    case 'cut':
      return tokens.slice(0, index).join('');
  }
}

/** The text after one to three random edits. */
export function mutated(text: string): fc.Arbitrary<string> {
  return fc.array(mutation, { minLength: 1, maxLength: 3 }).map((mutations) => mutations.reduce(mutate, text));
}
