import { describe, expect, it } from 'vitest';
import type { Watched } from '../../lab/harness/watchdog.ts';
import { ofDefault } from '../../lab/measure/shows.ts';

const ended: Watched = { outcome: 'rejected', ms: 60_010, error: 'TimeoutError' };
const pending: Watched = { outcome: 'pending', ms: 200_000 };

describe('a default timeout', () => {
  it('is detected when a call to a silent server ends, with coverage taken from the slow-body trials', () => {
    expect(ofDefault({ silent: ended })).toEqual({ ends: true });
    expect(ofDefault({ silent: ended, stall: ended, drip: pending })).toEqual({ ends: true, coverage: 'idle' });
    expect(ofDefault({ silent: pending, stall: pending, drip: pending })).toEqual({ ends: false });
  });

  it('is not detected when only the handshake times out', () => {
    expect(ofDefault({ silent: ended, mute: pending })).toEqual({ ends: false });
    expect(ofDefault({ silent: pending, mute: ended })).toEqual({ ends: true });
  });
});
