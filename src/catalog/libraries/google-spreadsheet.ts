import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', judged: 'client' } as const;

export default {
  id: 'google-spreadsheet',
  title: 'google-spreadsheet',
  packages: ['google-spreadsheet'],
  category: 'vendor',
  checked: '5.3.0',
  exports: { GoogleSpreadsheet: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { members: { loadInfo: { ...call, effect: 'read' }, loadCells: { ...call, effect: 'read' }, addSheet: { ...call, effect: 'write', returns: 'sheet' }, updateProperties: { ...call, effect: 'idempotent' }, delete: { ...call, effect: 'idempotent' } } },
    sheet: { members: { getRows: { ...call, effect: 'read' }, addRow: { ...call, effect: 'write' }, addRows: { ...call, effect: 'write' } } },
  },
  store: 'unknown',
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        says: 'only the fetch underneath ends it, after 300 s',
        on: 'node',
        evidence: [{ kind: 'proven', result: 'lab/results/google-spreadsheet.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/google-spreadsheet.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/google-spreadsheet.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
