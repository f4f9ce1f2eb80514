import { it, type TestFunction } from 'vitest';

/** `npm test` runs a sample of the exhaustive repeats. `npm test -- --all`, and vitest by itself, run them all. */
export const isSampled = process.env.FALLACIES_TEST_SAMPLE === '1';

/** In a sampled run, the first case and every `step`th after it. */
export function sampleOf<T>(cases: readonly T[], step = cases.length): readonly T[] {
  return isSampled ? cases.filter((_, index) => index % step === 0) : cases;
}

/** A slow test that a sampled run leaves out. */
export function slowIt(name: string, body: TestFunction, timeout?: number): void {
  it(name, { tags: ['slow'], ...(timeout !== undefined && { timeout }) }, body);
}
