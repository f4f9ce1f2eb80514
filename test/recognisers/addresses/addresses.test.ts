import { describe, expect, test } from 'vitest';
import { sitesOf } from '../../../src/recognisers/index.ts';
import { programOf } from '../../support/program.ts';

function verdicts(text: string): readonly string[] {
  const { addresses } = sitesOf(programOf({ 'a.ts': text }), 'a.ts');
  return addresses.map(({ verdict, developmentOnly }) => (developmentOnly === true ? `${verdict}, in development` : verdict));
}

describe('the verdict on an address literal', () => {
  test.each<[string, string, string[]]>([
    ['an IP address passed directly to fetch is hardcoded', `fetch('http://10.0.0.5:80');`, ['hardcoded']],
    ['the default for an environment variable is a fallback', `fetch(process.env.LEDGER ?? 'http://10.0.0.5:80');`, ['env-fallback']],
    [
      'a default used only outside production is a development fallback',
      `fetch(process.env.LEDGER ?? (process.env.NODE_ENV !== 'production' ? 'http://10.0.0.5:80' : undefined));`,
      ['env-fallback, in development'],
    ],
    [
      'an IP address in the production branch is hardcoded, and localhost is loopback',
      `const live = process.env.NODE_ENV === 'production'; fetch(live ? 'http://10.0.0.5:80' : 'http://localhost:80');`,
      ['hardcoded', 'loopback'],
    ],
    [
      'an address under a negated production flag is a development fallback',
      `const live = process.env.NODE_ENV === 'production'; fetch(!live ? 'http://10.0.0.5:80' : process.env.LEDGER);`,
      ['env-fallback, in development'],
    ],
    [
      'an address under a check for development is a development fallback',
      `if (process.env.APP_ENV === 'development') fetch('http://10.0.0.5:80');`,
      ['env-fallback, in development'],
    ],
    [
      'an address in the else branch of a check for development is hardcoded',
      `if (process.env.APP_ENV === 'development') run(); else fetch('http://10.0.0.5:80');`,
      ['hardcoded'],
    ],
    [
      'addresses chosen by an unrelated condition are both fallbacks',
      `fetch(big ? 'http://10.0.0.5:80' : 'http://10.0.0.6:80');`,
      ['env-fallback', 'env-fallback'],
    ],
    ['a svc.cluster.local host is a cluster name', `fetch('http://prices.shop.svc.cluster.local:80');`, ['cluster-name']],
    [
      '"content:50" in a request body is not an address',
      `import axios from 'axios'; axios.post('http://10.0.0.5:80/query', { query: 'a', attributesToSnippet: ['content:50'] });`,
      ['hardcoded', 'not-an-address'],
    ],
    [
      'a Docker image tag is not an address',
      `import Docker from 'dockerode'; const docker = new Docker(); docker.createService({ TaskTemplate: { ContainerSpec: { Image: 'postgres:16' } } });`,
      ['not-an-address'],
    ],
    ['the host option of a Redis client is hardcoded', `import Redis from 'ioredis'; new Redis({ host: 'cache:6379' });`, ['hardcoded']],
    [
      'an address passed to an unresolved gRPC stub is hardcoded',
      `import { credentials } from '@grpc/grpc-js'; import { Stock } from './gen'; new Stock('10.0.0.5:80', credentials.createSsl());`,
      ['hardcoded'],
    ],
  ])('%s', (_, text, expected) => {
    expect(verdicts(text)).toEqual(expected);
  });

  test('an address passed among mutually recursive functions is reported once as hardcoded', () => {
    const names = Array.from({ length: 8 }, (_, at) => `ask${String(at)}`);
    const calls = names.map((name) => `${name}(url); ${name}(url);`).join(' ');
    expect(
      verdicts(`${names.map((name) => `function ${name}(url) { fetch(url); ${calls} }`).join('\n')}\nask0('http://10.0.0.5:80');`),
    ).toEqual(['hardcoded']);
  });
});
