import { proof } from '../harness/proof.ts';
import { throughGateway, type WithExpress } from './http-proxy-middleware.ts';

export default proof<{ readonly default: (host: string, options: object) => unknown }, WithExpress>({
  install: 'express-http-proxy',
  versions: ['1.6.3', '2.1.2'],
  with: { express: '5.1.0' },
  deadlines: {
    request: {
      call: ({ lib, others, url, options }) => throughGateway(others, lib.default(url, options)),
      options: { timeout: 500, proxyTimeout: 500 },
    },
  },
  single: 'call',
});
