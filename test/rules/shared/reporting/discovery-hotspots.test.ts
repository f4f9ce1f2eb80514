import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/api/index.ts';
import { scratch } from '../../../support/scratch.ts';

const RULES = ['require-deregistration', 'require-healthy-discovery', 'no-pinned-dns'];
const MEMBERSHIP = `export const join = () => consul.agent.service.register({ name: 'stock', check: { ttl: '9s' } });
export const leave = () => consul.agent.service.deregister('stock');`;

/** The rules of the findings, then the sources of the hotspots. */
async function reported(registry: string, main = "export * from './registry';"): Promise<readonly string[]> {
  const root = scratch({
    'package.json': '{}',
    'src/main.ts': main,
    'src/registry.ts': `import Consul from 'consul'; const consul = new Consul(); ${registry}`,
  });
  const { findings, hotspots = [] } = await analyse({ root, hotspots: true, preset: 'strict' });
  return [
    ...findings.map(({ rule }) => rule).filter((rule) => RULES.includes(rule)),
    ...hotspots.filter(({ rule }) => RULES.includes(rule)).map(({ source }) => source),
  ];
}

describe('discovery hotspots', () => {
  it('asks about a URL from a list with failing instances', async () => {
    const code = 'export const locate = async () => `http://${(await consul.health.service({ passing: false }))[0].Service.Address}`;';
    expect(await reported(code)).toEqual(['unfiltered-instances']);
    expect(await reported(code.replace('false', 'true'))).toEqual([]);
    expect(await reported(code.replace('http://', 'found '))).toEqual([]);
  });

  it('asks about an answer from start-up that may be replaced', async () => {
    const code = `let peers = await consul.health.service({ passing: true });
      export const replace = (next) => { peers = next; };
      export const send = () => fetch('http://' + peers[0].Service.Address);`;
    expect(await reported(code)).toEqual(['kept-instances']);
  });

  it.each([
    ["export * from './registry';", ['untraced-removal']],
    ["import { join } from './registry'; await join();", ['require-deregistration']],
    ["import { join, leave as bye } from './registry'; import onExit from 'exits'; await join(); onExit(bye);", ['untraced-removal']],
    ["import { join, leave } from './registry'; await join(); process.on('SIGTERM', leave);", []],
  ])('judges the removal in %s', async (main, expected) => {
    expect(await reported(MEMBERSHIP, main)).toEqual(expected);
  });
});
