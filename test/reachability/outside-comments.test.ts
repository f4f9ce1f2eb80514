import { expect, it } from 'vitest';
import { matchesOutsideComments } from '../../src/reachability/syntax/views.ts';

it.each([
  [`import '@shop/ui'; // note`, true],
  [`/* note */ import '@shop/ui';`, true],
  [`const home = 'https://shop.example'; import '@shop/ui';`, true],
  [`import 'other'; // import '@shop/ui';`, false],
  [`import 'other'; /* import '@shop/ui'; */`, false],
])('whether %s names the package outside comments', (text, expected) => {
  expect(matchesOutsideComments({ path: 'a.ts', text }, '@shop/ui')).toBe(expected);
});
