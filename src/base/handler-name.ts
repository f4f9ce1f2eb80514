const METHOD = /^(?:default\.)?((?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)(?: \/)?)$/;

/** A function's name for people. Many handlers are called `POST` or `POST /`, so such a name gets the end of its file's path. */
export function withFileIfMethod(name: string, path: string): string {
  return name.replace(METHOD, (_, method: string) => `${method} (${path.split('/').slice(-3).join('/')})`);
}

/** Whether this is such a name, whose slashes are no route's. */
export const endsWithFile = (name: string): boolean => METHOD.test(name.split(' (', 1)[0] ?? '');
