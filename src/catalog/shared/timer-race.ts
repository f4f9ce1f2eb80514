import type { Advice, DeadlineFacts, Note } from '../schema.ts';

const NONE_KNOWN = 'no timeout option is known';

/** Why a race is advised. It claims only what is known of the version that was checked. */
export function describeNoSafeOption(reason: string, checked: string | undefined): string {
  const version = checked === undefined ? '' : ` in version ${checked}`;
  return reason.startsWith(NONE_KNOWN) ? `${reason}${version}` : `no safe option is known${version}, because ${reason}`;
}

export const raceNote: Note = { tag: 'race', text: '`Promise.race` does not cancel the request, so it may still succeed.' };

/** What to do before an upgrade. Nobody can race the calls that another package makes. */
export const stopgaps: Readonly<Record<'ownCalls' | 'unseenCalls', Note>> = {
  ownCalls: {
    tag: 'until the upgrade',
    text: 'Until you upgrade, race each command with a timer, except one that blocks. That frees the caller, but the command may still run.',
  },
  unseenCalls: { tag: 'no upgrade', text: 'If you cannot upgrade yet, accept this risk with an ignore comment that says so.' },
};

/** Advice where no safe option is known, for the given reason. The race frees the caller; it does not cancel the request. */
export function timerRace(noSafeOption = NONE_KNOWN, ms = 5000): Advice {
  return {
    fix: `wrap each call in \`Promise.race\` with a timer that rejects after ${ms} ms and is cleared afterwards`,
    notes: [raceNote],
    noSafeOption,
  };
}

/** The deadline of a library that has no timeout option, so that a race is all that can be advised. */
export function withoutOptions(byDefault: DeadlineFacts['byDefault'], noSafeOption?: string, ms?: number): DeadlineFacts {
  return { byDefault, options: [], ...timerRace(noSafeOption, ms) };
}

/** The names under which SDKs take a timeout, a signal or a transport. They apply to libraries with no known safe option. */
export const unlistedOptions: Readonly<Record<'durations' | 'objects' | 'groups' | 'setters', readonly string[]>> = {
  durations: ['timeout', 'timeoutMs', 'requestTimeout', 'queryTimeout'],
  objects: [
    'signal',
    'abortSignal',
    'fetch',
    'customFetch',
    '_experimentalCustomFetch',
    'agent',
    'httpAgent',
    'httpsAgent',
    'dispatcher',
    'transport',
    'transportAgent',
    'transportConfig',
    'httpApi',
    'requestor',
  ],
  // Options that hold the others: `{ fetchOptions: { signal } }`.
  groups: ['global', 'fetchOptions', 'requestOptions', 'providerOptions', 'dialectOptions', 'driverOptions'],
  setters: ['setAgent', 'setClient', 'setDispatcher'],
};
