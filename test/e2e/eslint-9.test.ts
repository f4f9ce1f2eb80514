import { describe, expect, it } from 'vitest';
import { loadEslint9 } from '../support/eslint-versions.ts';
import { expectedFindings, lintedFindings } from '../support/lint-order-service.ts';

const { ESLint } = loadEslint9();

describe('ESLint 9', () => {
  it('loads the expected major version', () => {
    expect(ESLint.version.split('.')[0]).toBe('9');
  });

  it.each(['eslint.js', 'index.js'])('reports the findings of the bundled service with dist/%s', async (entry) => {
    const findings = await lintedFindings(ESLint, entry);
    expect(findings.length).toBeGreaterThan(5);
    expect(findings).toEqual(await expectedFindings());
  });
});
