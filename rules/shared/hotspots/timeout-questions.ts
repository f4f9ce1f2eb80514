/** The wording of the timeout hotspots that quote a fact of their site. */
import type { DeadlineSite } from '../../../src/link/program-facts.ts';
import { quoted } from '../advice/code-names.ts';
import { SOURCES, type SourceDefinition } from './hotspot-sources.ts';

export function blockingReadWording({ callee, location, needs, isCut }: NonNullable<DeadlineSite['blockingRead']>): SourceDefinition {
  const read = `${quoted(callee)} (${location.path}:${location.start.line})`;
  const fault = isCut
    ? 'whose timeout is no longer than its wait, so an idle read can fail'
    : 'whose wait only the server ends, so on a dead connection it hangs';
  return {
    observation: (client) => `${client} serves the blocking read ${read}, ${fault}.`,
    questions: { 'require-timeout': `Does the read get a limit such as ${needs}, and a new connection when that passes?` },
  };
}

export function poolWaitWording(option: string): SourceDefinition {
  return {
    observation: (pool) =>
      `${SOURCES['url-timeout'].observation(pool)} Without \`${option}\`, it also waits forever for a free connection.`,
    questions: {
      'require-timeout': 'Does the production URL, or the database itself, limit how long a query takes, and does something end that wait?',
    },
  };
}
