import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../scratch.ts';

/** The messages of one rule's findings, joined. */
export async function said(dependencies: object, code: string, rule = 'require-timeout', options?: object): Promise<string> {
  const fallacies = options && { rules: { [rule]: { options } } };
  const root = scratch({ 'package.json': JSON.stringify({ dependencies, fallacies }), 'src/index.ts': code });
  const { findings } = await analyse({ root, contexts: ['server'], rules: [rule] });
  return findings.map(({ message }) => message).join('\n');
}
