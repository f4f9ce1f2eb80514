import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../scratch.ts';

export type Files = Readonly<Record<string, string>>;

/** The severity of each finding, and the verdict of every other judgement. */
export async function outcomes(rule: string, text: string, files: Files = {}): Promise<readonly string[]> {
  const { judgements } = await analyse({ root: scratch({ 'src/app.ts': text, ...files }), rules: [rule], contexts: ['server'] });
  return judgements.map(({ verdict, severity }) => (verdict === 'breaks' ? String(severity) : verdict));
}

export const loop = (call: string, handler = 'await sleep(100 * 2 ** attempt)', head = 'load()'): string => `
  export async function ${head} {
    let ms = 100;
    for (let attempt = 0; attempt < 4; attempt++) {
      try { return await ${call}; } catch (error) { ${handler}; }
    }
  }`;
