import { setTimeout as sleep } from 'node:timers/promises';

const INTERVAL_MS = 250;

/** Whether the condition comes true within about `ms`. It counts checks instead of time, so a loaded machine gets longer. */
export async function eventually(ms: number, condition: () => Promise<boolean>): Promise<boolean> {
  for (let waited = 0; waited < ms; waited += INTERVAL_MS) {
    if (await condition()) return true;
    await sleep(INTERVAL_MS);
  }
  return false;
}
