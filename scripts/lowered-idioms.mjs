// What the bundle calls in place of the idioms that `lower-idioms.mjs` takes out.

/** `list.flatMap(map)`, for arrays without holes. */
export function loweredFlatMap(list, map) {
  const all = [];
  for (let index = 0, { length } = list; index < length; index += 1) {
    const mapped = map(list[index], index, list);
    if (!Array.isArray(mapped)) all.push(mapped);
    else if (mapped.length > 0) for (const one of mapped) all.push(one);
  }
  return all;
}
