/** The cautions that several rules about locks, leases and leaders share. */
import type { Note } from '../../../src/link/program-facts.ts';

export const FENCE: Note = { tag: 'fence', text: 'A pause can outlast any lease, so also make each write conditional on what was read.' };

export const LEADER_DEADLINE: Note = {
  tag: 'leader deadline',
  text: 'Before each action, check a `performance.now()` deadline: two thirds of the granted TTL after sending the last acknowledged renewal.',
};
