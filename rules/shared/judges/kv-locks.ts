/** Recognises Cloudflare KV, where no command can take or release a lock safely. */
import type { LibraryRef } from '../../../src/link/program-facts.ts';

export function isKv({ id }: LibraryRef): boolean {
  return id === 'cloudflare-kv';
}
