import type { Cure, VariantProof } from '../rules/shared/advice/cures.ts';

/** The text of bench/cures/advice.md. */
export function curesPage(cures: Readonly<Record<string, Cure>>): string {
  const all = Object.values(cures);
  return `# Cures

<!-- Generated from rules/shared/advice/cures.ts by \`npm run generate\`. -->

A cure is a local edit, or says what must hold. This page lists every text, with the condition under which it works. The [rule pages](../../docs/reference/rules.md) have examples and
alternatives, and [timeout advice](../../rules/require-timeout/libraries.md) has its own page.

\`npm run lab -- hazards SCENARIO\` runs a scenario on PostgreSQL, Redis or MongoDB, with a stand-in for other services.
A cure uses a store's own syntax only if it has run on that store. DynamoDB, D1, Upstash, and the conditional writes of Kubernetes, etcd, ZooKeeper
and Consul get general words, which were not run there. The functions for Supabase ran on PostgreSQL, but not through \`rpc()\`.

## Against lost, repeated or reordered work

Each scenario runs the cure while two processes overlap, and while one crashes.

${table(all.filter(({ prevents }) => prevents !== undefined))}

## Other cures

${table(all.filter(({ prevents }) => prevents === undefined))}

## Variants

Most findings print a variant that fits their library or situation. The finding fills in each \`{name}\`.
Where a lab runs that very wording, its arguments for \`npm run lab --\` follow.

${all.flatMap(variantList).join('\n')}
`;
}

function table(cures: readonly Cure[]): string {
  const rows = cures.map(({ fix, condition, proof }) => `| ${fix} | ${condition} | ${proofText(proof)} |`);
  return ['| Cure | Works if | Scenarios |', '|---|---|---|', ...rows].join('\n');
}

function variantList({ fix, variants, variantProofs = {} }: Cure): readonly string[] {
  if (variants === undefined) return [];
  return [
    `- ${fix}${runText(variantProofs.fix)}`,
    ...Object.entries(variants).map(([name, text]) => `  - \`${name}\`: ${text}${runText(variantProofs[name])}`),
  ];
}

function runText(proof: VariantProof | undefined): string {
  return proof === undefined ? '' : ` (\`${proof.lab} ${proof.ids.join(' ')}\`)`;
}

function proofText(proof: Cure['proof']): string {
  if (proof === undefined) return 'None.';
  return 'scenarios' in proof ? proof.scenarios.map((id) => `\`${id}\``).join(', ') : `None. ${proof.whyNotRun}`;
}
