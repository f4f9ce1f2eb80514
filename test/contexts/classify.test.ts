import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { memoryHost } from '../support/memory-host.ts';

const manifest = (fields: object): string => JSON.stringify(fields);
const service = { 'package.json': manifest({ name: 'api', private: true, dependencies: { express: '5', pg: '8' } }) };
const site = {
  'package.json': manifest({
    name: 'site',
    private: true,
    dependencies: { react: '19', 'react-dom': '19' },
    devDependencies: { vite: '7' },
  }),
};
const both = { 'package.json': manifest({ name: 'whole', private: true, dependencies: { koa: '3', react: '19', 'react-dom': '19' } }) };
const next = {
  'package.json': manifest({ name: 'web', private: true, dependencies: { next: '16', react: '19', 'react-dom': '19' } }),
  'app/layout.tsx': '',
};
const sdk = {
  'package.json': manifest({
    name: '@acme/sdk',
    main: './dist/index.js',
    peerDependencies: { react: '>=18', express: '>=4', next: '>=14' },
  }),
};

const classify = (files: Readonly<Record<string, string>>, path: string, text = '') =>
  createClassifier(memoryHost({ ...files, [path]: text }))(path, text);
const contextOf = (files: Readonly<Record<string, string>>, path: string, text = ''): string => {
  const { context, certain } = classify(files, path, text);
  return certain ? context : `${context}, perhaps`;
};

describe('test code', () => {
  it.each([
    'src/a.test.ts',
    'src/a.spec.tsx',
    'src/a.e2e-spec.ts',
    'src/__tests__/a.ts',
    'src/__mocks__/pg.ts',
    'src/__playwright__/login.ts',
    'test/server.ts',
    'tests/a.js',
    'e2e/run.ts',
    'src/fixtures/repo.ts',
    'cypress/support/a.ts',
    'src/Button.stories.tsx',
    'src/testing/fake.ts',
    'src/tester/start.ts',
    'integration-tests/a.ts',
    'jest.setup.ts',
    'src/test-utils.ts',
    'src/testutil/send.ts',
    'vitest.config.ts',
    'bats/x.js',
    'src/title.eval.ts',
    'evals/run.ts',
    'packages/app-tests/constants.ts',
    'src/a.mock.ts',
    'acceptance/support/http.ts',
    'src/test-fixtures.skip.ts',
    'src/global-setup.js',
    'features/step_definitions/orders.ts',
  ])('%s', (path) => {
    expect(contextOf(service, path)).toBe('test');
  });

  it('includes a file that imports a test library, whatever the file is called', () => {
    expect(contextOf(service, 'src/harness.ts', "import { vi } from 'vitest';")).toBe('test');
    expect(contextOf(service, 'src/login.ts', "import { expect } from 'playwright/test';")).toBe('test');
    expect(contextOf(service, 'src/login.ts', "import { chromium } from 'playwright';")).toBe('server');
    expect(contextOf(service, 'features/support/world.ts', "import { setWorldConstructor } from '@cucumber/cucumber';")).toBe('test');
  });

  it('includes a file with a top-level afterAll', () => {
    const store = "const { Pool } = require('pg');\nglobal.db = new Pool();\n";
    expect(contextOf(service, 'src/start-store.js', `${store}afterAll(async () => {\n  await db.end();\n});\n`)).toBe('test');
    expect(contextOf(service, 'src/start-store.js', `${store}process.on('exit', () => {\n  afterAll(db);\n});\n`)).toBe('server');
  });

  it('includes features/support when Cucumber is a dependency', () => {
    const specified = {
      'package.json': manifest({
        name: 'api',
        private: true,
        dependencies: { express: '5' },
        devDependencies: { '@cucumber/cucumber': '12' },
      }),
    };
    expect(contextOf(specified, 'features/support/orders.js')).toBe('test');
    expect(contextOf(specified, 'src/features/support/orders.js')).toBe('server');
    expect(contextOf(service, 'features/support/orders.js')).toBe('server');
  });

  it.each([
    'src/latest.ts',
    'src/contest/a.ts',
    'src/test-runs.service.ts',
    'src/attestation.ts',
    'src/playwright.service.ts',
    'src/specification.ts',
    'src/ab-test/assign.ts',
  ])('is not %s', (path) => {
    expect(contextOf(service, path)).toBe('server');
  });
});

describe('generated code', () => {
  it('is JavaScript beside its TypeScript source, also at the top of a package', () => {
    const files = {
      'package.json': '{ "dependencies": { "express": "5" } }',
      'server.mts': '',
      'server.mjs': '',
      'app.d.ts': '',
      'app.js': '',
    };
    expect(['server.mjs', 'app.js'].map((path) => contextOf(files, path))).toEqual(['generated', 'server']);
  });

  it('is what was compiled to a directory beside its sources', () => {
    const compiled = {
      ...service,
      'server/tsconfig.build.json': '{ "compilerOptions": { "outDir": "../backend", /* for node */ "target": "es2022" } }',
      'server/orders/list.ts': 'export {};',
    };
    expect(contextOf(compiled, 'backend/orders/list.js')).toBe('generated');
    expect(contextOf(compiled, 'backend/orders/start.js')).toBe('server');
    expect(contextOf(compiled, 'server/orders/list.ts')).toBe('server');
  });

  it.each([
    ['src/__generated__/a.ts', ''],
    ['src/generated/client.ts', ''],
    ['src/@generated/user/user.model.ts', ''],
    ['src/schema.generated.ts', ''],
    ['src/order_pb.js', ''],
    ['src/order_grpc_pb.js', ''],
    ['src/env.d.ts', ''],
    ['dist/index.js', ''],
    ['vendor/lib.js', ''],
    ['src/jquery.min.js', ''],
    ['src/a.ts', '/* eslint-disable */\n// @generated by protobuf-ts\nexport {};'],
    ['lib/build/orders.js', '"use strict";\nObject.defineProperty(exports, "__esModule", { value: true });\nexports.orders = orders;\n'],
    [
      'src/crypto/wasm.js',
      "var ENVIRONMENT_IS_WORKER = typeof importScripts == 'function';\nvar ENVIRONMENT_IS_NODE = typeof process == 'object';",
    ],
    ['src/b.ts', '// Code generated by protoc. DO NOT EDIT.\n'],
    ['src/c.ts', "'use strict';\n/**\n * This file was automatically generated.\n */"],
    ['src/d.js', 'a=1;'.repeat(6000)],
    ['src/calendar.js', '/*!\n * Calendar v3\n */\n(function webpackUniversalModuleDefinition(root, factory) {\n'],
    [
      'src/runtime.js',
      '!function(e){if("object"==typeof exports)module.exports=e();else if("function"==typeof define&&define.amd)define(e);else{var f;"undefined"!=typeof window?f=window:"undefined"!=typeof global?f=global:"undefined"!=typeof self&&(f=self),f.acme=e()}}(function(){\n"use strict";\n',
    ],
    ['src/e.ts', '// Generated by create-api-client. DO NOT EDIT.\nexport {};'],
    ['src/f.js', '/**\n * This file is autogenerated by `createschema invites.Invite`\n */'],
  ])('%s', (path, text) => {
    expect(contextOf(service, path, text)).toBe('generated');
  });

  it.each([
    ['src/queue.ts', '/** WARNING: do not change the values of this enum without a migration. */\nexport enum A {}'],
    ['src/ids.ts', '// Ids are generated by nanoid.\nexport {};'],
    ['src/invites.service.js', '/**\n * Generated by `createservice invites.InviteService --type mutations`\n */\nmodule.exports = {};'],
    ['src/users.module.ts', '// Generated by nest generate module users\nexport class UsersModule {}'],
    ['src/plugin.ts', '// This file was generated with npx create-acme-plugin\nexport {};'],
    ['src/vendor/vendor.service.ts', ''],
    ['src/db_connect.ts', ''],
    [
      'src/umd.js',
      '(function (root, factory) {\n  if (typeof exports === "object") module.exports = factory();\n  else if (typeof define === "function" && define.amd) define(factory);\n})(this, function () {});',
    ],
    ['src/a.ts', 'export {};\n// DO NOT EDIT'],
  ])('is not %s', (path, text) => {
    expect(contextOf(service, path, text)).toBe('server');
  });
});

describe('a package without a UI library', () => {
  it.each([
    ['src/a.ts', 'const w = window.location;', 'server'],
    ['src/email.tsx', '<p />', 'server'],
    ['src/client/payments.ts', '', 'server'],
    ['public/js/app.js', 'document.body', 'browser'],
    ['public/upload.js', "require('fs')", 'server'],
    ['src/public/menu.ts', '', 'server'],
  ])('%s %j: %s', (path, text, expected) => {
    expect(contextOf(service, path, text)).toBe(expected);
  });
});

it('public/ and assets/ are browser code when they contain styles or images', () => {
  expect(contextOf({ ...service, 'src/public/css/main.css': '' }, 'src/public/menu.ts', '')).toBe('browser');
  expect(contextOf({ ...service, 'assets/images/logo.svg': '' }, 'assets/js/menu.ts', '')).toBe('browser');
  expect(contextOf(service, 'src/assets/price.ts', '')).toBe('server');
});

describe('use of browser-only APIs', () => {
  const where = (text: string) => [service, both, next].map((files) => contextOf(files, 'src/lib/me.ts', text));

  it('makes a file browser code in any package', () => {
    expect(where("export const me = () => fetch('/api/me').then((r) => r.json());")).toEqual(['browser', 'browser', 'browser']);
    expect(where('export const one = (id: string) => fetch(`/api/users/${id}`);')).toEqual(['browser', 'browser', 'browser']);
    expect(where("const frame: HTMLIFrameElement = document.createElement('iframe');\nexport const load = () => fetch(widget);")).toEqual([
      'browser',
      'browser',
      'browser',
    ]);
    expect(
      where(
        "import { useEffect, useState } from 'react';\nexport const useStars = () => { const [stars] = useState(0); useEffect(() => {}); return stars; };",
      ),
    ).toEqual(['browser', 'browser', 'browser']);
  });

  it.each([
    "app.fetch('/api/me');",
    "fetch('//cdn.acme.dev/a.json');",
    "fetch('https://acme.dev/me');",
    "import { Hono } from 'hono';\nfetch('/api/me');",
  ])('is not detected in %s', (text) => {
    expect(contextOf(service, 'src/lib/me.ts', text)).toBe('server');
  });
});

describe('packages kept among tools', () => {
  it('are tooling, and a directory of tools in a service is not', () => {
    const at = (directory: string) => contextOf({ [`${directory}/package.json`]: service['package.json'] }, `${directory}/src/seed.ts`);
    expect(at('web/tools/local')).toBe('tooling');
    expect(at('web/packages/local')).toBe('server');
    expect(contextOf(service, 'src/tools/search.ts')).toBe('server');
  });
});

describe('a package without a server library', () => {
  it.each([
    ['src/api.ts', 'export const get = () => fetch(url);', 'browser'],
    ['src/App.tsx', '', 'browser'],
    ['server.js', "import express from 'express';", 'server'],
    ['src/types.ts', "import type { Pool } from 'pg';", 'browser'],
    ['src/helpers/backend/x.ts', '', 'browser'],
  ])('%s %j: %s', (path, text, expected) => {
    expect(contextOf(site, path, text)).toBe(expected);
  });

  it('is browser code with Electron, unless it uses express', () => {
    expect(
      contextOf(
        { 'package.json': manifest({ private: true, dependencies: { 'electron-log': '5' }, devDependencies: { electron: '38' } }) },
        'src/main/upload.ts',
      ),
    ).toBe('browser');
    expect(
      contextOf(
        { 'package.json': manifest({ name: 'acme', main: 'app/main.js', devDependencies: { 'electron-builder': '26' } }) },
        'src/main/upload.ts',
        "import { open } from 'node:fs/promises';",
      ),
    ).toBe('browser');
    expect(
      contextOf(
        { 'package.json': manifest({ private: true, dependencies: { express: '5' }, devDependencies: { electron: '38' } }) },
        'server/upload.ts',
        "import express from 'express';",
      ),
    ).toBe('server');
  });

  it('is browser code with React Native, Capacitor or Svelte', () => {
    expect(contextOf({ 'package.json': manifest({ private: true, dependencies: { 'react-native': '1' } }) }, 'src/a.ts')).toBe('browser');
    expect(contextOf({ 'package.json': manifest({ private: true, devDependencies: { svelte: '5' } }) }, 'src/a.ts')).toBe('browser');
    expect(
      contextOf(
        { 'package.json': manifest({ name: 'acme-push', main: 'dist/index.js', peerDependencies: { '@capacitor/core': '8' } }) },
        'src/a.ts',
      ),
    ).toBe('browser');
  });
});

describe('a Preact package', () => {
  it.each([
    ['preact-render-to-string', 'server'],
    ['form-data', 'server'],
    ['preact-router', 'browser'],
  ])('with %s: %s', (name, expected) => {
    const files = {
      'package.json': manifest({ private: true, dependencies: { preact: '10', [name]: '6' } }),
      ...Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((one) => [`src/${one}.ts`, ''])),
    };
    expect(contextOf(files, 'src/channels/client.ts', 'export const get = () => fetch(url);')).toMatch(expected);
  });
});

describe('a package with server and browser code', () => {
  const app = Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`app/${name}.tsx`, '']));
  const server = Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`lib/${name}.ts`, '']));

  it.each([
    ['server/tasks/a.ts', '', 'server'],
    ['server/emails/Welcome.tsx', "import React from 'react';", 'server'],
    ['plugins/slack/client/Icon.tsx', '', 'browser'],
    ['plugins/slack/server/api.ts', '', 'server'],
    ['app/models/store.ts', '', 'browser'],
    ['lib/jobs.ts', '', 'server'],
    ['lib/useThing.ts', "import { useState } from 'react';", 'browser'],
    ['lib/db.ts', "import pg from 'pg';", 'server'],
    ['lib/store.ts', "import { create } from 'zustand';", 'browser'],
    ['lib/prisma.ts', "import { Role } from '@prisma/client';", 'server'],
    ['lib/storage.ts', 'localStorage.getItem(key)', 'browser'],
    ['lib/env.ts', "typeof window === 'undefined' ? 1 : window.x", 'server'],
    ['lib/document.ts', 'document.title = name', 'server'],
    ['lib/mail.tsx', "import { Html } from '@react-email/components';", 'server'],
    ['jobs/client/bullmq.ts', "import { Queue } from 'bullmq';", 'server'],
    ['jobs/client/local.ts', '', 'server, perhaps'],
    ['shared/format.ts', '', 'server, perhaps'],
  ])('%s %j: %s', (path, text, expected) => {
    expect(contextOf({ ...both, ...app, ...server, 'plugins/slack/server/api.ts': '' }, path, text)).toBe(expected);
  });

  it('src/ defaults to browser code when it contains App.vue', () => {
    const page = { ...both, ...Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`src/services/${name}.ts`, ''])) };
    expect(contextOf(page, 'src/services/tracking.ts')).toBe('server');
    expect(contextOf({ ...page, 'src/App.vue': '' }, 'src/services/tracking.ts')).toBe('browser');
    expect(contextOf({ ...page, 'src/App.vue': '' }, 'src/services/orders.ts', "import pg from 'pg';")).toBe('server');
    expect(contextOf({ ...page, 'src/App.vue': '' }, 'functions/tracking.ts')).toBe('server, perhaps');
  });

  it.each([
    ['"use client";', 'browser'],
    ["// note\n'use client'\nimport x from 'pg';", 'browser'],
    ['"use server";\nlocalStorage.x', 'server'],
    ['const a = 1;\n"use client";', 'server'],
  ])('%j: %s', (text, expected) => {
    expect(contextOf({ ...both, ...server }, 'lib/x.ts', text)).toBe(expected);
  });
});

describe('a server library imported in a browser package', () => {
  const upload = "import { PresignedPost } from 'aws-sdk/clients/s3';\nexport const upload = (post: PresignedPost) => send(post.url);\n";

  it('leaves the file browser code when only types are used', () => {
    expect(contextOf(site, 'src/upload.ts', upload)).toBe('browser');
  });

  it.each(['new PresignedPost();', 'PresignedPost.of(url);', 'register(PresignedPost);', 'class Own extends PresignedPost {}'])(
    'makes the file server code with %s',
    (use) => {
      expect(contextOf(site, 'src/upload.ts', `${upload}${use}\n`)).toBe('server');
    },
  );
});

describe('Next.js', () => {
  it.each([
    ['app/api/pay/route.ts', '', 'server'],
    ['app/api/pay/limits.ts', '', 'server'],
    ['app/(shop)/api/pay/limits.ts', '', 'server'],
    ['app/lib/api/session.ts', "export const leave = () => fetch('/api/session', { method: 'DELETE' });", 'browser'],
    ['app/lib/api/limits.ts', '', 'server, perhaps'],
    ['lib/hooks/useOrders.ts', '', 'browser'],
    ['lib/hooks/user-created.ts', '', 'server, perhaps'],
    ['lib/orders/useCases.ts', '', 'server, perhaps'],
    ['lib/codegen/client.ts', '', 'generated'],
    ['app/page.tsx', '', 'server'],
    ['app/error.tsx', '', 'browser'],
    ['middleware.ts', '', 'server'],
    ['instrumentation-client.ts', '', 'browser'],
    ['pages/api/pay.ts', '', 'server'],
    ['pages/index.tsx', '', 'browser'],
    ['pages/order.tsx', 'export async function getServerSideProps() {}', 'server'],
    ['components/form.tsx', '<input onChange={change} />', 'browser'],
    ['components/list.tsx', 'const [a] = useState(0);', 'browser'],
    ['components/card.tsx', '<p>{title}</p>', 'server, perhaps'],
    ['components/link.tsx', "import Link from 'next/link';", 'server, perhaps'],
    ['services/client/index.tsx', 'export const client = new ApolloClient();', 'server, perhaps'],
    ['lib/session.ts', "import { cookies } from 'next/headers';", 'server'],
  ])('%s %j: %s', (path, text, expected) => {
    expect(contextOf(next, path, text)).toBe(expected);
  });
});

describe('other frameworks that render on both sides', () => {
  const of = (dependencies: object): Record<string, string> => ({
    'package.json': manifest({ private: true, dependencies: { react: '1', 'react-dom': '1', ...dependencies } }),
  });

  it.each([
    ['@remix-run/node', 'app/session.server.ts', '', 'server'],
    ['@remix-run/node', 'app/entry.client.tsx', '', 'browser'],
    ['@remix-run/node', 'app/routes/order.tsx', 'export async function loader() {}', 'server'],
    ['@sveltejs/kit', 'src/routes/+page.server.ts', '', 'server'],
    ['@sveltejs/kit', 'src/routes/api/+server.ts', '', 'server'],
    ['nuxt', 'server/api/x.ts', '', 'server'],
    ['astro', 'src/pages/feed.ts', '', 'server'],
  ])('%s: %s', (framework, path, text, expected) => {
    expect(contextOf(of({ [framework]: '1' }), path, text)).toBe(expected);
  });
});

describe('a published package', () => {
  it.each([
    ['src/api.ts', '', 'server'],
    ['src/adapters/nest.client.ts', '', 'server'],
    ['src/react.ts', "import { useEffect } from 'react';", 'browser'],
  ])('%s %j: %s', (path, text, expected) => {
    expect(contextOf(sdk, path, text)).toBe(expected);
  });
});

describe('a file with no evidence of its context', () => {
  it('is server, and not certain', () => {
    expect(contextOf({}, 'a.ts')).toBe('server, perhaps');
    expect(contextOf({ 'package.json': '{ broken' }, 'src/a.ts')).toBe('server, perhaps');
    expect(contextOf({ 'package.json': manifest({ type: 'module' }) }, 'src/a.ts')).toBe('server, perhaps');
  });
});

describe('the settings', () => {
  it('override the detected context', () => {
    const chosen = createClassifier(memoryHost(service), (path) => (path.startsWith('scripts/') ? 'server' : undefined));
    expect(chosen('scripts/nightly.ts', '')).toMatchObject({ context: 'server', certain: true, because: 'configured in the settings' });
    expect(chosen('tools/x.ts', '').context).toBe('tooling');
  });
});
