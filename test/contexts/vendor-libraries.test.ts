import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { memoryHost } from '../support/memory-host.ts';

/** The context of a plain file in a package that has a library for templates among its development dependencies. */
function contextBeside(library: string): string {
  const manifest = { name: 'drive', private: true, dependencies: { [library]: '1' }, devDependencies: { preact: '10' } };
  return createClassifier(memoryHost({ 'package.json': JSON.stringify(manifest), 'src/auth.ts': '' }))('src/auth.ts', '').context;
}

describe('a package with a UI library and a vendor SDK', () => {
  it.each(['googleapis', '@googleapis/drive', '@slack/web-api', 'telegraf', 'jsforce'])(
    'is server code with the server-only %s',
    (library) => {
      expect(contextBeside(library)).toBe('server');
    },
  );

  it.each(['axios', '@linear/sdk', 'octokit'])('is browser code with %s, which also runs in browsers', (library) => {
    expect(contextBeside(library)).toBe('browser');
  });
});

describe('a file of a service that imports an editor', () => {
  const contextWith = (library: string): string => {
    const host = memoryHost({
      'package.json': JSON.stringify({ name: 'notes', private: true, dependencies: { express: '5', 'react-dom': '19' } }),
      'src/text.ts': '',
    });
    return createClassifier(host)('src/text.ts', `import { generateText } from '${library}';`).context;
  };

  it('is server code with @tiptap/core', () => {
    expect(contextWith('@tiptap/core')).toBe('server');
  });

  it('is browser code with @tiptap/react', () => {
    expect(contextWith('@tiptap/react')).toBe('browser');
  });
});
