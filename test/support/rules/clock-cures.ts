import { expect } from 'vitest';
import { runCase } from '../run-case.ts';

export const CLIENTS = `import { PrismaClient } from '@prisma/client'; import { Pool } from 'pg'; import mongoose from 'mongoose';
const prisma = new PrismaClient(); const pool = new Pool(); const Note = mongoose.model('Note', new mongoose.Schema({}));`;

export async function reportsOf(rule: string, code: string): Promise<readonly string[]> {
  const { findings, hotspots } = await runCase({ rule, files: new Map([['service.ts', `${CLIENTS}\n${code}`]]), marks: [] }, true);
  return [...findings.map(({ message }) => message), ...hotspots.filter((one) => one.rule === rule).map(({ question }) => question)];
}

export const saying = (text: string | undefined): readonly unknown[] => (text === undefined ? [] : [expect.stringContaining(text)]);
