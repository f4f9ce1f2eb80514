/** Whether a path or a function's name says that it fills a database with sample data. Such code can still be served. */
export function isSeedCode(path: string, name: string): boolean {
  return (
    /(?:^|[/._-])seed(?:s|ers?|ing)?[/._-](?!phrase)/i.test(path) || /(?:^|[./])[sS]eed(?:s|er)?(?![a-z]|Phrase|[_-]phrase)/.test(name)
  );
}
