const ofLanguage = new Set(
  [String.prototype, Array.prototype, Date.prototype, Number.prototype, RegExp.prototype, Promise.prototype, Object.prototype].flatMap(
    (one) => Object.getOwnPropertyNames(one),
  ),
);

/** Most methods that are called on parameters are those of texts and lists: nobody has to be asked what these are. */
export function isOfLanguage(method: string): boolean {
  return ofLanguage.has(method);
}
