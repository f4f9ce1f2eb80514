import original from './liaoliaots-nestjs-redis.ts';
import type { LibraryFacts } from '../schema.ts';

export default {
  ...original,
  id: 'songkeys-nestjs-redis',
  title: '@songkeys/nestjs-redis',
  packages: ['@songkeys/nestjs-redis'],
  checked: '10.0.0',
} as const satisfies LibraryFacts;
