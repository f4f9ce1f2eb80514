import { describe, expect, it } from 'vitest';
import { listed } from '../../support/inventory.ts';

const rows = (rest: string) =>
  listed(
    'every-request',
    `import Redis from 'ioredis';
import { Pool } from 'pg';
const redis = new Redis(process.env.REDIS);
const pool = new Pool();
${rest}`,
  );
const express = "import express from 'express'; const app = express();";
const waits = (name: string, what: string) => `\`${name}\` runs before handlers and can wait for ${what}.`;

describe('every-request', () => {
  it('names the store, and puts global middleware first', async () => {
    const found = await rows(`${express}
      async function authenticate(req, res, next) { req.user = await pool.query('SELECT * FROM users WHERE id = $1', [req.id]); next(); }
      async function locale(req, res, next) { req.locale = await redis.get(req.ip); next(); }
      app.use(locale);
      app.get('/me', authenticate, (req, res) => res.json(req.user));`);
    expect(found).toEqual([waits('locale', 'Redis'), waits('authenticate', '`users` in PostgreSQL')]);
  });

  it('lists a global guard of NestJS, and a hook of Fastify that runs before the handler', async () => {
    const found = await rows(`import { Injectable, Module } from '@nestjs/common';
      import { APP_GUARD } from '@nestjs/core';
      import fastify from 'fastify';
      @Injectable() class Open { async canActivate() { return (await redis.get('open')) === '1'; } }
      @Module({ providers: [{ provide: APP_GUARD, useClass: Open }] }) export class App {}
      const app = fastify();
      app.addHook('onRequest', async function before(request) { await redis.get(request.ip); });
      app.addHook('onResponse', async function after(request) { await redis.get(request.ip); });`);
    expect(found.toSorted()).toEqual([waits('Open.canActivate', 'Redis'), waits('before', 'Redis')]);
  });

  it.each([
    'app.use(function open(req, res, next) { redis.get(req.ip).then(() => next()); });',
    'app.use(function open(req, res, next) { (async () => { await redis.get(req.ip); next(); })().catch(next); });',
    "import { Strategy } from 'passport-jwt'; export const open = new Strategy({}, async (claims, done) => done(null, await redis.get(claims.id)));",
  ])('lists %s', async (code) => {
    expect(await rows(`${express} ${code}`)).toEqual([waits('open', 'Redis')]);
  });

  it.each([
    'app.use((req, res, next) => { void redis.incr(req.ip); next(); });',
    'app.use(async (req, res, next) => { next(); await redis.incr(req.ip); });',
    "app.get('/me', async function auth(req, res, next) { try { res.json(await redis.get(req.ip)); } catch (error) { next(error); } });",
    "app.get('/me', async function load(req, res, next) { req.me = await redis.get(req.ip); next(); }, (req, res) => res.json(req.me));",
  ])('does not list %s', async (code) => {
    expect(await rows(`${express} ${code}`)).toEqual([]);
  });
});
