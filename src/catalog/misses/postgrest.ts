/** What a PostgREST client gives for a write that matches no row, or that meets a duplicate key. */
import type { MissFact } from '../schema.ts';

const evidence = [
  {
    kind: 'source',
    version: '2.109.0',
    file: '@supabase/postgrest-js/src/PostgrestBuilder.ts',
    says: 'an error is returned, unless throwOnError was called',
  },
] as const;
const THROWS = '^throwOnError$';
const NO_DATA = { data: null, error: null, count: 0 };

export const postgrestMisses: Readonly<Record<'noRow' | 'duplicate', readonly MissFact[]>> = {
  noRow: [
    { methods: ['^single$', THROWS], gives: 'rejects', evidence },
    { methods: ['^single$'], gives: { data: null, error: { code: 'PGRST116' }, count: null }, evidence },
    { methods: ['^maybeSingle$'], gives: NO_DATA, evidence },
    { methods: ['^select$'], gives: { ...NO_DATA, data: [] }, evidence },
    { gives: NO_DATA, evidence },
  ],
  duplicate: [
    { methods: [THROWS], gives: 'rejects', evidence },
    { gives: { data: null, error: { code: '23505' }, count: null }, evidence },
  ],
};
