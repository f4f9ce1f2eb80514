import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/index.ts';
import { scratch } from '../support/scratch.ts';

const files = { 'src/charge.ts': "await fetch('https://pay.example/charges');\n" };

describe('linkedFacts', () => {
  it('holds the sources and their sites when leaveFacts is set', async () => {
    // oxlint-disable-next-line typescript/no-deprecated -- it must keep working
    const { linkedFacts = '' } = await analyse({ root: scratch(files), contexts: ['server'], leaveFacts: true });
    expect(JSON.parse(linkedFacts)).toMatchObject({ sources: ['src/charge.ts'], sites: [['src/charge.ts', {}]] });
  });

  it('is absent otherwise', async () => {
    expect(await analyse({ root: scratch(files), contexts: ['server'] })).not.toHaveProperty('linkedFacts');
  });
});
