/** Strings cannot be weak keys, so a cache is emptied at this size to bound the memory of an editor. */
const MAX_CHARACTERS = 1_000_000;

export function memoiseByText<V extends object | string>(compute: (text: string) => V): (text: string) => V {
  const results = new Map<string, V>();
  let characters = 0;
  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;
    if (characters > MAX_CHARACTERS) {
      results.clear();
      characters = 0;
    }
    const result = compute(text);
    results.set(text, result);
    characters += text.length;
    return result;
  };
}
