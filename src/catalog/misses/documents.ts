/** What MongoDB's clients give for a write that matches nothing. */
import type { MissFact } from '../schema.ts';
import { proven } from './shape.ts';

const FIND_AND_MODIFY = ['^find\\w+And'];
const METADATA = { ok: 1, value: null };

/** The options follow the update, and a deletion has none. */
function withOption(name: string, value: string, fact: MissFact): readonly MissFact[] {
  return [
    { ...fact, methods: ['And(?:Update|Replace)$'], options: [[2, name, value]] },
    { ...fact, methods: ['And(?:Delete|Remove)$'], options: [[1, name, value]] },
  ];
}

const common: readonly MissFact[] = [
  {
    methods: ['^(?:updateOne|updateMany|replaceOne)$'],
    gives: { acknowledged: true, matchedCount: 0, modifiedCount: 0, upsertedCount: 0, upsertedId: null },
    evidence: proven('mongodb#updateOne', 'mongodb#updateMany', 'mongodb#replaceOne', 'mongodb-5#updateOne', 'mongoose#updateOne'),
  },
  {
    methods: ['^delete(?:One|Many)$'],
    gives: { acknowledged: true, deletedCount: 0 },
    evidence: proven('mongodb#deleteOne', 'mongoose#deleteOne'),
  },
  ...withOption('includeResultMetadata', '^true$', { gives: METADATA, evidence: proven('mongodb#metadata', 'mongoose#metadata') }),
  { methods: FIND_AND_MODIFY, gives: null, evidence: proven('mongodb#findOneAndUpdate', 'mongoose#findOneAndUpdate') },
];

export const mongodb: readonly MissFact[] = [
  ...withOption('includeResultMetadata', '^false$', { gives: null, evidence: proven('mongodb-5#noMetadata') }),
  { methods: FIND_AND_MODIFY, versions: { of: 'mongodb', range: '<6' }, gives: METADATA, evidence: proven('mongodb-5#findOneAndUpdate') },
  ...common,
];

export const mongoose: readonly MissFact[] = [
  { methods: ['^(?:orFail|save)$'], gives: 'rejects', evidence: proven('mongoose#orFail', 'mongoose#save') },
  ...withOption('rawResult', '^true$', { gives: 'unknown', evidence: [] }),
  {
    methods: ['^(?:update|replace)'],
    versions: { of: 'mongoose', range: '<6' },
    gives: { n: 0, nModified: 0, ok: 'unknown' },
    evidence: [{ kind: 'source', version: '5.13.23', file: 'lib/model.js', says: 'res.n and res.nModified count the documents' }],
  },
  { methods: ['^delete'], versions: { of: 'mongoose', range: '<6' }, gives: 'unknown', evidence: [] },
  ...common,
];
