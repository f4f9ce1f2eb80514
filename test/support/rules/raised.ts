import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../scratch.ts';

/** The lines of the findings, then the sources of the hotspots. */
export async function raised(rule: string, code: string, files: Record<string, string> = {}): Promise<readonly (number | string)[]> {
  const root = scratch({ ...files, 'src/app.ts': `import express from 'express'; const app = express(); ${code}` });
  const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: [rule], hotspots: true });
  return [...findings.map(({ location }) => location.start.line), ...hotspots.map(({ source }) => source)];
}
