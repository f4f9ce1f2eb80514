import { describe, expect, test } from 'vitest';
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
  export const flags = { live: process.env.STAGE === 'prod' };
  export let switched = process.env.NODE_ENV === 'test';
  export function turnOn() { switched = true; }
  export function isProduction() { return isProd; }
  export const isLaptop = () => !isProduction() && process.env.USER !== undefined;
  export function isMocked(order) { if (order.isDraft) return true; return !isProd; }
  export async function isLater() { return !isProd; }
  export function ping() { return pong(); }
  export function pong() { return !ping(); }`;

function isSkipped(condition: string): boolean {
  const text = `import config from 'config';
    import { current, flags, isLaptop, isLater, isMocked, isProd, isProduction, ping, Stage, switched } from './stage.ts';
    import * as stage from './stage.ts';
    export function answer(order, context) { if (${condition}) send(); }`;
  const program = programOf({ 'a.ts': text, 'stage.ts': STAGE });
  const unit = program.unit('a.ts');
  if (unit === undefined) throw new Error('no facts');
  return deadCodeSpans(program, unit).some((span) => text.slice(...span) === 'send()');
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
});
