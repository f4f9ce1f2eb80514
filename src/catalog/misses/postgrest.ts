/** What a PostgREST client gives for a write that matches no row, or that meets a duplicate key. */
import type { MissFact, MissShape } from '../schema.ts';

const evidence = [
  {
    kind: 'source',
    version: '2.109.0',
    file: '@supabase/postgrest-js/src/PostgrestBuilder.ts',
    says: 'an error is returned, unless throwOnError was called; the count is read only if the request asked for it',
  },
] as const;
const THROWS = '^throwOnError$';

/** The count is null unless the call asks for it. `delete` takes its options first, the other methods second. */
function withoutRows(methods: readonly string[], data: MissShape): readonly MissFact[] {
  const counted = { gives: { data, error: null, count: 0 }, evidence };
  return [
    { ...counted, methods: [...methods, '^delete$'], options: [[0, 'count', '.']] },
    { ...counted, methods, options: [[1, 'count', '.']] },
    { methods, gives: { data, error: null, count: null }, evidence },
  ];
}

export const postgrestMisses: Readonly<Record<'noRow' | 'duplicate', readonly MissFact[]>> = {
  noRow: [
    { methods: ['^single$', THROWS], gives: 'rejects', evidence },
    { methods: ['^single$'], gives: { data: null, error: { code: 'PGRST116' }, count: null }, evidence },
    ...withoutRows(['^maybeSingle$'], null),
    ...withoutRows(['^select$'], []),
    ...withoutRows([], null),
  ],
  duplicate: [
    { methods: [THROWS], gives: 'rejects', evidence },
    { gives: { data: null, error: { code: '23505' }, count: null }, evidence },
  ],
};
