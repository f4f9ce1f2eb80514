import { expect } from 'vitest';
import { findingsOf } from '../run-case.ts';

type Dependencies = Readonly<Record<string, string>>;

export async function messages(rule: string, code: string, dependencies: Dependencies = {}): Promise<readonly string[]> {
  const files = new Map([
    ['package.json', JSON.stringify({ dependencies })],
    ['service.ts', code],
  ]);
  return (await findingsOf(files, { rules: [rule] })).map(({ message }) => message);
}

export const saying = (text: string): readonly unknown[] => [expect.stringContaining(text)];
export const APP = "import express from 'express'; const app = express();";
