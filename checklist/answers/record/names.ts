/** Several people in one text, as `alsoBy` holds them. A name with a comma is quoted: `Ann, "Doe, Jane"`. */

export function namesIn(text = ''): readonly string[] {
  return Array.from(text.matchAll(/(?:^|, )(?:"((?:[^"]|"")*)"(?=, |$)|((?:(?!, ).)+))/g), ([, quoted, plain = '']) =>
    quoted === undefined ? plain : quoted.replaceAll('""', '"'),
  );
}

export function joinNames(names: Iterable<string>): string {
  return Array.from(names, (name) => (name.includes(', ') || name.startsWith('"') ? `"${name.replaceAll('"', '""')}"` : name)).join(', ');
}
