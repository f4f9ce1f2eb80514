import { ESLint } from 'eslint';
import { describe, expect, it } from 'vitest';
import { expectedFindings, lintedFindings } from '../support/lint-order-service.ts';

describe('ESLint 10', () => {
  it('loads the expected major version', () => {
    expect(ESLint.version.split('.')[0]).toBe('10');
  });

  it.each(['eslint.js', 'index.js'])('reports the findings of the bundled service with dist/%s', async (entry) => {
    const findings = await lintedFindings(ESLint, entry);
    expect(findings.length).toBeGreaterThan(5);
    expect(findings).toEqual(await expectedFindings());
  });
});
