import { describe, expect, it } from 'vitest';
import { reviewOf, server } from './support.ts';

describe('a compose service that runs a tool', () => {
  const web = '  web:\n    build: api\n    command: node main.js\n';
  const compose = (name, command, others = '') => ({
    ...server('api'),
    'compose.yml': `services:\n  ${name}:\n    build: api\n    command: ${command}\n${others}`,
  });

  it.each([
    ['test', 'vitest run', web, 'web'],
    ['style', 'npm run lint', web, 'web'],
    ['ci', 'npm ci && npm test', '', 'api'],
  ])('does not name the service: %s', async (tool, command, others, name) => {
    expect((await reviewOf(compose(tool, command, others))).services).toMatchObject([{ name, aliases: [tool] }]);
  });

  it.each(['npm run migrate && ./serve', 'node build'])('is not one that runs %s', async (command) => {
    expect((await reviewOf(compose('shop', command))).services).toMatchObject([{ name: 'shop' }]);
  });

  it('brings no new failure since a review that used its name', async () => {
    const files = compose('test', 'npm test', web);
    const earlier = await reviewOf({ ...files, 'compose.yml': files['compose.yml'].replace('npm test', 'node main.js') });
    expect(earlier.services).toMatchObject([{ name: 'test' }]);
    const { changes } = await reviewOf({ ...files, 'before.json': JSON.stringify(earlier) }, '--since', 'before.json');
    expect(changes).toMatchObject({ new: [], fixed: [] });
    expect(changes?.unchanged).toBeGreaterThan(0);
  });
});
