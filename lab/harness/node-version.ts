import { satisfies } from 'semver';
import type { AnyProof } from './proofs.ts';

/** Why a proof cannot run on this Node, or undefined if it can. */
export function whyNodeIsUnsupported({ node }: Pick<AnyProof, 'node'>, running: string = process.version): string | undefined {
  return node === undefined || satisfies(running, node) ? undefined : `it needs Node ${node}, and this is ${running}`;
}

/** What to print in place of a run that needs a newer Node, or undefined if it can run. */
export function skippedForNode(needs: Pick<AnyProof, 'node'>): string | undefined {
  const reason = whyNodeIsUnsupported(needs);
  return reason && `not run: ${reason}. Put a newer Node first on the PATH. The stored result is unchanged.`;
}
