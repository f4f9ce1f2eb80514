interface Advice {
  fix?: string;
  notes?: readonly string[];
}

export const hasCautions = ({ fix = '', notes }: Advice) => notes !== undefined || fix.includes('. ');

const shapeOf = ({ fix = '', notes = [] }: Advice) => `${fix.includes('. ') ? 'conditions' : 'plain'}${notes.length > 0 ? '+notes' : ''}`;

/** Few fixtures that together print each distinct fix with cautions, one on each line, with the shapes of its advice. */
export function fixturesWithCautions(findings: ReadonlyMap<string, readonly Advice[]>): string {
  let left = [...findings].map(([name, found]) => ({
    name,
    texts: [...new Set(found.filter(hasCautions).map(({ fix, notes = [] }) => [fix, ...notes].join(' ')))],
  }));
  const chosen: string[] = [];
  while (left.some(({ texts }) => texts.length > 0)) {
    const [best] = left.toSorted((a, b) => b.texts.length - a.texts.length);
    const shapes = new Set(findings.get(best.name).filter(hasCautions).map(shapeOf));
    chosen.push(`${[best.name, ...shapes].join(' ')}\n`);
    left = left.map(({ name, texts }) => ({ name, texts: texts.filter((text) => !best.texts.includes(text)) }));
  }
  return chosen.sort().join('');
}
