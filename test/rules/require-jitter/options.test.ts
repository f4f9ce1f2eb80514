import { describe, expect, it } from 'vitest';
import { said } from '../../support/rules/advice-text.ts';

describe('jitter in options', () => {
  it('is a strategy in Bull', async () => {
    const queue = (type: string, settings = ''): Promise<string> =>
      said(
        { bull: '4.16.5' },
        `import Queue from 'bull';
        export const jobs = new Queue('jobs', { defaultJobOptions: { attempts: 6, backoff: { type: '${type}', delay: 750 } }, ${settings} });`,
        'require-jitter',
      );
    expect(await queue('exponential')).toContain('settings.backoffStrategies');
    expect(
      await queue('spread', 'settings: { backoffStrategies: { spread: (n) => Math.round(2 ** n * 750 * (1 + Math.random() / 2)) } }'),
    ).toBe('');
  });

  it('is drawn for each job in Bee-Queue', async () => {
    const job = (delay: string): Promise<string> =>
      said(
        {},
        `import Queue from 'bee-queue'; const jobs = new Queue('jobs');
        export const add = (data) => jobs.createJob(data).retries(5).backoff('exponential', ${delay}).save();`,
        'require-jitter',
      );
    expect(await job('750')).toContain('For each job');
    expect(await job('Math.round(750 * (1 + Math.random() / 2))')).toBe('');
  });
});
