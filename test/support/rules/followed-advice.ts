import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../scratch.ts';

const dependencies = { axios: '^1.7.0', ioredis: '^5.4.0', pg: '^8.13.0', redis: '^4.7.0', ws: '^8.18.0' };
const LATE = "const late = (ms) => new Promise((_, reject) => setTimeout(() => reject(new Error('late')), ms));";

/** The messages of one rule's findings, and the questions of its hotspots. */
export async function reported(code: string, rule = 'require-timeout') {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies }), 'src/index.ts': `${LATE} ${code}` });
  const { findings, hotspots = [] } = await analyse({ root, hotspots: true });
  return {
    messages: findings.filter((one) => one.rule === rule).map(({ message }) => message),
    questions: hotspots.filter((one) => one.rule === rule).map(({ question }) => question),
  };
}
