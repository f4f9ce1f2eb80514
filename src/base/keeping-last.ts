/** Gives the last result again while the arguments stay the same. An exception is not kept. */
export function keepingLast<A extends readonly string[], V>(compute: (...args: A) => V): (...args: A) => V {
  let last: { readonly args: A; readonly value: V } | undefined;
  return (...args) => {
    if (last?.args.every((one, index) => one === args[index]) !== true) last = { args, value: compute(...args) };
    return last.value;
  };
}
