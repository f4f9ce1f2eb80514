import { describe, expect, it } from 'vitest';
import { checkJson } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

const service = (imported: string, requests: readonly string[]) => `
  import { HttpModule, HttpService } from '@nestjs/axios';
  import { Injectable, Module } from '@nestjs/common';
  import axios from 'axios';
  import { firstValueFrom } from 'rxjs';
  @Injectable()
  export class Partner {
    ${imported === '' ? 'private readonly http = axios.create({});' : 'constructor(private readonly http: HttpService) {}'}
    async read(url: string, config?: object) { return await firstValueFrom(this.http.get(url, config)); }
    stop: AbortSignal; async run(order) {
      ${requests.map((request) => `await ${request};`).join('\n')}
    }
  }
  @Module({ imports: [${imported}], providers: [Partner] })
  export class PartnerModule {}`;

async function messagesOn(code: string) {
  const { findings } = await checkJson(scratch({ '.git/': '', 'package.json': '{}', 'partner.ts': code }));
  return findings.filter(({ rule }) => rule === 'require-timeout').map(({ message }) => message);
}

describe.each(['', 'HttpModule', 'HttpModule.register({})', 'HttpModule.registerAsync({ useFactory: () => ({}) })'])(
  'the advice for axios.create or [%s]',
  (imported) => {
    it.each([
      ["get('https://a.example.com/rates')", /timeout: 30000\b/, /may still/],
      ["get('https://a.example.com/rates', { timout: 500 })", /timeout: 30000\b/, /500/],
      ["get('https://a.example.com/logo', { responseType: 'arraybuffer' })", /timeout: \d/, /may still/],
      ["post('https://a.example.com/orders', order)", /timeout: 30000\b/, /payment/],
      ["post('https://a.example.com/transfers', { amount: order.amount })", /timeout: 120000.*may still go through/, /timeout: 30000/],
      ["post('https://api.openai.com/v1/chat/completions', order)", /timeout: 300000/, /payment/],
      ["post('https://a.example.com/files', new FormData())", /timeout: 600000/, /payment/],
      ["get('https://a.example.com/changes?feed=longpoll')", /timeout: 120000.*partner\.ts:11/, /timeout: 30000/],
    ])('fits %s', async (request, has, lacks) => {
      const code = service(imported, [`firstValueFrom(this.http.${request})`]);
      // With and without a harmless request before it.
      for (const text of [code, code.replace(/async read.*/, '')]) {
        const messages = await messagesOn(text);
        expect(messages).toEqual([expect.stringMatching(has)]);
        expect(messages[0]).not.toMatch(lacks);
      }
    });

    it('fits a transaction only if all requests run inside it', async () => {
      const work = "async () => { await firstValueFrom(this.http.get('https://a.example.com/rates')); }";
      const code = `import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();
        ${service(imported, [`db.$transaction(${work}, { timeout: 10000 })`])}`;
      expect((await messagesOn(code.replace(/async read.*/, ''))).join()).toMatch(/timeout: 8000\b.*10 s transaction/);
      expect((await messagesOn(code)).join()).toMatch(/timeout: 30000\b/);
    });
  },
);

it.each([
  ['HttpModule', ['{ headers: {} }'], 1],
  ['HttpModule', ['{ timeout: 2000 }', 'undefined'], 1],
  ['HttpModule', ['{ timeout: 2000 }'], 0],
  ['HttpModule', ['JSON.parse(process.env.OPTIONS)'], 0],
  ['HttpModule', ['{ signal: this.stop }'], 0],
  ['', ['{ signal: this.stop }'], 0],
  ['HttpModule.register({})', ['undefined'], 1],
  ['HttpModule.register({ timeout: 30000 })', ['undefined'], 0],
])('with [%s], a wrapper that is given %j has %i findings', async (imported, configs, count) => {
  const requests = configs.map((config) => `this.read('https://a.example.com/rates', ${config})`);
  expect(await messagesOn(service(imported, requests))).toHaveLength(count);
});

describe.each(['HttpModule', 'HttpModule.register({})'])('with [%s], a provider', (imported) => {
  it.each([
    ['defaults.timeout = 5000', 0],
    ['defaults.timeout = 0', 1],
    ['defaults.maxRedirects = 5000', 1],
    ['interceptors.request.use((config) => { config.timeout = 5000; return config; })', 0],
  ])('that sets axiosRef.%s has %i findings', async (setting, count) => {
    const requests = [`(this.http.axiosRef.${setting})`, "this.read('https://a.example.com/rates')"];
    expect(await messagesOn(service(imported, requests))).toHaveLength(count);
  });
});
