import { checkJson } from '../real-cli.ts';
import { scratch } from '../scratch.ts';

const CLIENTS = `
import Redis from 'ioredis';
import mongoose from 'mongoose';
import { MongoClient } from 'mongodb';
import { Pool } from 'pg';
const redis = new Redis();
const pool = new Pool();
const db = new MongoClient(process.env.MONGO_URL).db();
const work = (body) => pool.query('INSERT INTO shipments (body) VALUES ($1)', [body]);
`;

/** The message id of each finding, and `hotspot` for each hotspot. */
export async function outcome(rule: string, code: string): Promise<string> {
  const { findings, hotspots = [] } = await checkJson(
    scratch({ 'main.js': CLIENTS + code, 'namesake.js': 'function sweep() {} sweep();' }),
    '--rule',
    rule,
    '--show',
    'hotspots',
  );
  return [...findings.map(({ messageId }) => messageId), ...hotspots.map(() => 'hotspot')].join();
}
