/** `list.flatMap(map)`, for arrays without holes. */
export function loweredFlatMap<T, U>(list: readonly T[], map: (one: T, index: number, list: readonly T[]) => U | readonly U[]): U[];
