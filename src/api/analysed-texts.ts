import { hash } from 'node:crypto';
import path from 'node:path';
import type { Texts } from '../discover/index.ts';
import type { Analysis } from '../engine/result.ts';
import type { Location } from '../link/program-facts.ts';

/** In place of a digest, for a range that was reported in different texts. */
const AMBIGUOUS = '';

/** The text that each location was found in, over all analyses of one project under one root. */
export class AnalysedTexts {
  readonly #byLocation = new WeakMap<Location, string>();
  /** For copies, such as those from JSON: a digest of the text up to the end of each reported range. */
  readonly #byRange = new Map<string, string>();
  #latestText: (location: Location) => string | undefined = () => undefined;

  add({ root, findings, hotspots = [], judgements }: Analysis, texts: Texts, buffers: Texts | undefined): void {
    this.#latestText = (location): string | undefined => buffers?.get(location.path) ?? texts.get(path.resolve(root, location.path));
    const reported = new Set([...findings, ...hotspots].flatMap(locationsOf));
    for (const location of [...reported, ...judgements.flatMap(locationsOf)]) {
      const text = this.#latestText(location);
      if (text === undefined) continue;
      this.#byLocation.set(location, text);
      if (!reported.has(location)) continue;
      const [range, digest] = [rangeOf(location), hash('sha1', upTo(location, text))];
      this.#byRange.set(range, (this.#byRange.get(range) ?? digest) === digest ? digest : AMBIGUOUS);
    }
  }

  /** Whether the text is unchanged up to the location's end. A location of unknown origin counts as one of the latest analysis. */
  fits(location: Location, current: string): boolean {
    const [own, digest] = [this.#byLocation.get(location), this.#byRange.get(rangeOf(location))];
    if (own === undefined && digest !== undefined) return digest === hash('sha1', upTo(location, current));
    return upTo(location, own ?? this.#latestText(location) ?? current) === upTo(location, current);
  }
}

interface Located {
  readonly location: Location;
  readonly related?: readonly Located[];
}

function locationsOf({ location, related = [] }: Located): readonly Location[] {
  return [location, ...related.map((one) => one.location)];
}

function rangeOf(location: Location): string {
  return `${location.start.offset}:${location.end.offset}:${location.path}`;
}

/** Locations do not count a byte-order mark. */
function upTo({ end }: Location, text: string): string {
  return text.replace(/^\uFEFF/, '').slice(0, end.offset);
}
