import { describe, expect, test } from 'vitest';
import { EVIDENCE, type Evidence } from '../../../src/link/values/development.ts';
import { deadCodeSpans } from '../../../src/link/values/never-run.ts';
import { programOf } from '../../support/program.ts';

/** Calls that are never made, by the names of what they call. */
function idle(body: string): readonly string[] {
  const text = `async function answer(id) {\n${body}\n}`;
  const program = programOf({ 'a.ts': text });
  const unit = program.unit('a.ts');
  if (unit === undefined) throw new Error('no facts');
  const spans = deadCodeSpans(program, unit);
  return unit.facts.calls
    .filter(({ span }) => spans.some(([start, end]) => start <= span[0] && span[1] <= end))
    .map(({ calleeSpan }) => text.slice(...calleeSpan));
}

describe('dead code', () => {
  test('includes calls after a try statement only if every path through it returns', () => {
    expect(
      idle('try { return await ask(id); } catch (error) { log(error); return []; }\nconst url = parse(id); if (url) { await send(url); }'),
    ).toEqual(['parse', 'send']);
    expect(idle('try { return await ask(id); } catch (error) { log(error); }\nawait send(id);')).toEqual([]);
    expect(idle('try { await ask(id); } catch (error) { return []; }\nawait send(id);')).toEqual([]);
    expect(idle('try { await ask(id); } finally { return []; }\nawait send(id);')).toEqual(['send']);
  });

  test('includes calls after a return, except those in a hoisted function', () => {
    expect(idle('return ask(id);\nawait send(id);')).toEqual(['send']);
    expect(idle('return ask(later(id));\nfunction later(one) { return send(one); }')).toEqual([]);
  });

  test('includes calls after an if whose branches both exit, but not after a loop or switch', () => {
    expect(idle('if (id) { return ask(id); } else { throw fail(id); }\nsend(id);')).toEqual(['send']);
    expect(idle('if (id) { return ask(id); }\nsend(id);')).toEqual([]);
    expect(idle('for (const one of id) { if (one) { break; } else { continue; } }\nsend(id);')).toEqual([]);
    expect(idle('switch (id) { case 1: return ask(id); case 2: send(id); }\nsend(id);')).toEqual([]);
  });
});

const STAGE = `export const isProd = process.env.NODE_ENV === 'production';
  export const current = process.env.NODE_ENV ?? 'development';
  export enum Stage { Live = 'production', Dev = 'development' }
  export const flags = { live: isProd, mirror: !isProd };
  export function mirror(on) { flags.mirror = on; }
  export const vendor = { config: { env: process.env.PAYPAL_ENV ?? 'sandbox', isDev: !isProd || process.env.DEBUG === '1' } };
  export const own = { env: process.env.NODE_ENV };
  export const isDevMode = process.env.APP_ENV !== 'production';
  export const isDevEnv = process.env.APP_ENV === 'dev';
  export const IS_DEV_MODE = process.env.DEV_MODE !== 'false';
  export const appConfig = { isDevelopment: ['development', 'staging'].includes(process.env.APP_ENV), IS_OFFLINE: process.env.IS_OFFLINE };
  export const serverConfig = new (class { isDev = ['development', 'staging'].includes(process.env.APP_ENV); })();
  export let switched = process.env.NODE_ENV === 'test';
  export function turnOn() { switched = true; }
  export function isProduction() { return isProd; }
  export const isLaptop = () => !isProduction() && process.env.USER !== undefined;
  export function isMocked(order) { if (order.isDraft) return true; return !isProd; }
  export async function isLater() { return !isProd; }
  export function ping() { return pong(); }
  export function pong() { return !ping(); }`;

/** Whether `send()` is skipped in a method that has this body. */
function skips(body: string, evidence?: Evidence): boolean {
  const text = `import config from 'config';
    import { current, flags, isLaptop, isLater, isMocked, isProd, isProduction, own, ping, Stage, switched, vendor } from './stage.ts';
    import { appConfig, IS_DEV_MODE, isDevEnv, isDevMode, serverConfig } from './stage.ts';
    import * as stage from './stage.ts';
    class Desk {
      fixed = !isProd;
      toggled = !isProd;
      constructor(private config, private configService) {}
      turnOn() { this.toggled = true; }
      isQuiet() { return !isProd; }
      isLoud() { return !isProd; }
      async answer(order, context, settings, req, isLocal) {
        const environment = await load(order);
        for (const env of order.environments) { ${body} }
      }
    }
    class LoudDesk extends Desk { isLoud() { return true; } }`;
  const program = programOf({ 'a.ts': text, 'stage.ts': STAGE });
  const unit = program.unit('a.ts');
  if (unit === undefined) throw new Error('no facts');
  const at = text.indexOf('send()');
  return deadCodeSpans(program, unit, evidence).some(([start, end]) => start <= at && at < end);
}

function isSkipped(condition: string, evidence?: Evidence): boolean {
  return skips(`if (${condition}) send();`, evidence);
}

describe('a branch for development', () => {
  test.each([
    "process.env.NODE_ENV !== 'production'",
    "process.env.STAGE === 'DEV'",
    "(process.env.APP_ENV ?? 'dev') === 'dev'",
    "context.env.ENVIRONMENT === 'test'",
    "config.env === 'development'",
    "config.get('NODE_ENV') === 'development'",
    'config.isDev',
    'isDevEnv',
    'appConfig.IS_OFFLINE',
    'process.env.IS_OFFLINE',
    "process.env.IS_LOCAL === 'true'",
    'process.env.LOCALSTACK_HOST',
    '!isProd',
    '!stage.isProd',
    '!flags.live',
    "current === 'test'",
    'config.env === Stage.Dev',
    'Stage.Live !== current',
    '!isProduction()',
    'isLaptop() && order.isDraft',
    "own.env !== 'production'",
    "this.configService.get('app.env') === 'development'",
    'process.env.FIRESTORE_EMULATOR_HOST',
    'this.fixed',
    'this.isQuiet()',
  ])('is behind %s', (condition) => {
    expect(isSkipped(condition)).toBe(true);
  });

  test.each([
    "order.stage === 'test'",
    "order.stage !== 'production'",
    'order.stage === Stage.Dev',
    "order.settings.environment === 'development'",
    "order.get('env') === 'development'",
    'order.isDev',
    'order.isEmulator',
    "config.paypal.environment === 'test'",
    "process.env.PAYPAL_ENV !== 'production'",
    "config.mode === 'local'",
    "config.mode === 'cluster'",
    "process.env.STAGE === 'live'",
    "process.env.STAGE !== 'prod-eu'",
    'config.env === Stage.Live',
    'isProduction()',
    '!isProd || order.isDraft',
    'isMocked(order)',
    'isLater()',
    'switched',
    'ping()',
  ])('is not behind %s', (condition) => {
    expect(isSkipped(condition)).toBe(false);
  });

  test.each([
    ["environment.stage === 'dev'", 'stageName'],
    ["env.stage === 'dev'", 'stageName'],
    ["env.STAGE === 'dev'", 'stageName'],
    ["settings.environment === 'development'", 'stageName'],
    ["req.body.env.STAGE === 'dev'", 'stageName'],
    ["this.config.environment === 'test'", 'stageName'],
    ["vendor.config.env === 'development'", 'stageName'],
    ["this.configService.get('plaid.env') === 'development'", 'stageName'],
    ["process.env.NODE_ENV === 'staging'", 'stageName'],
    ["process.env.NODE_ENV === 'qa'", 'stageName'],
    ["process.env.VERCEL_ENV !== 'production'", 'stageName'],
    ["process.env.STAGE !== 'prod-eu'", 'stageName'],
    ["process.env.MODE === 'test'", 'stageName'],
    ['isDevMode', 'stageName'],
    ['IS_DEV_MODE', 'switchName'],
    ['appConfig.isDevelopment', 'switchName'],
    ['serverConfig.isDev', 'switchName'],
    ['isLocal', 'switchName'],
    ['settings.isDev', 'switchName'],
    ['vendor.config.isDev', 'switchName'],
    ["process.env.STORAGE_DRIVER === 'local'", 'hint'],
    ['process.env.ANDROID_EMULATOR_URL', 'hint'],
    ['config.disableEmulator', 'hint'],
  ] as const)('is behind %s only from the level %s on', (condition, level) => {
    const levels = Object.values(EVIDENCE);
    expect(levels.filter((evidence) => isSkipped(condition, evidence))).toEqual(levels.slice(EVIDENCE[level]));
  });

  test.each(["process.env.APP_ENV === 'stg'", "process.env.NODE_ENV === 'docker'", "config.env === 'integration'"])(
    'is behind the custom stage in %s only for addresses and certificates',
    (condition) => {
      expect(Object.values(EVIDENCE).filter((evidence) => isSkipped(condition, evidence))).toEqual([
        EVIDENCE.stageName,
        EVIDENCE.switchName,
      ]);
    },
  );

  test.each([
    "process.env.NODE_ENV === 'deployment'",
    "process.env.STAGE === 'live'",
    'process.env.STAGE === order.stage',
    "order.stage === 'stg'",
    "config.mode === 'cluster'",
    "process.env.DISABLE_EMULATOR === 'true'",
    'flags.mirror',
    'this.toggled',
    'this.isLoud()',
  ])('is at no level behind %s', (condition) => {
    expect(Object.values(EVIDENCE).filter((evidence) => isSkipped(condition, evidence))).toEqual([]);
  });

  test.each([
    ['isProd || send();', true],
    ['!isProd || send();', false],
    ['if (!isProd) note(); else throw new Error(); send();', true],
    ['if (isProd) note(); else throw new Error(); send();', false],
    ['if (!isProd) { function later() { send(); } keep(later); }', true],
    ['if (isProd) { function later() { send(); } keep(later); }', false],
  ])('holds the call in `%s`: %s', (body, expected) => {
    expect(skips(body, EVIDENCE.stageName)).toBe(expected);
  });
});
