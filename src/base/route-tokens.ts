/** Hides a token in a route, such as that of a webhook, by the test that masks it in code. */
import { maskedSlice } from './mask-secrets.ts';

/** The segments that hold one, each with its slash. `name` is a route, or a name with one: `POST /hooks/…`. */
export function routeTokens(name: string): readonly string[] {
  const segments = [...name.matchAll(/\/[^/\s,]{12,}/g)];
  return segments.flatMap(({ 0: segment, index }) => (maskedSlice('', name, index, index + segment.length) === segment ? [] : segment));
}

export function withoutTokens(text: string, tokens: readonly string[] = routeTokens(text)): string {
  return tokens.reduce((shown, token) => shown.replaceAll(token, '/…'), text);
}
