import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { InputError, openWorkspace, type Analysis } from '../../src/index.ts';
import { checkoutService, PAYMENTS } from '../support/checkout-service.ts';
import { scratch } from '../support/scratch.ts';

const FETCH = "await fetch('https://stock.example/items');\n";
const LOCAL_PAYMENTS = PAYMENTS.replace(/await fetch.*/, 'console.log(id);');
const places = ({ findings }: Analysis): readonly string[] =>
  findings.filter(({ suppression }) => suppression === undefined).map(({ location }) => location.path);

describe('update', () => {
  it('overlays a file for all others, until it is withdrawn', () => {
    const workspace = openWorkspace({ root: scratch(checkoutService) });
    expect(places(workspace.judge(['src/checkout.ts']))).toEqual(['src/checkout.ts']);
    workspace.update('src/payments.ts', LOCAL_PAYMENTS);
    expect(places(workspace.judge(['src/checkout.ts']))).toEqual([]);
    workspace.update('./src/payments.ts', undefined);
    expect(places(workspace.judge(['src/check*.ts']))).toEqual(['src/checkout.ts']);
  });

  it('adds and removes a file that was never saved', () => {
    const root = scratch({ 'src/a.ts': '' });
    const workspace = openWorkspace({ root });
    workspace.judge();
    workspace.update(path.join(root, 'src/new.ts'), FETCH);
    for (const paths of [undefined, ['src/new.ts'], ['src'], ['src/*.ts']]) expect(places(workspace.judge(paths))).toEqual(['src/new.ts']);
    expect(places(workspace.judge([]))).toEqual([]);
    workspace.update('src/new.ts', undefined);
    expect(() => workspace.judge(['src/new.ts'])).toThrow(InputError);
  });

  it.each(['../outside.ts', 'package.json'])('rejects %s', (file) => {
    expect(() => openWorkspace({ root: scratch(checkoutService) }).update(file, '')).toThrow(InputError);
  });
});
