/** Moves the places that concern money to the front, and keeps the order otherwise. */
export function moneyFirst<T>(places: readonly T[], stakesOf: (place: T) => string | undefined): readonly T[] {
  return places.toSorted((a, b) => Number(stakesOf(b) === 'money') - Number(stakesOf(a) === 'money'));
}
