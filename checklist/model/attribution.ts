/** Says whose checklist this is. */
const ARTICLE = 'https://rahulsuryawanshi.com/distributed-systems/communication-coordination/engineering-guidelines/';

type Guidelines = readonly { readonly items: readonly unknown[] }[];

/** `link` writes the format's link to the article, between the two texts. */
export function attribution<Link>(guidelines: Guidelines, link: (words: string, url: string) => Link): readonly [string, Link, string] {
  const { length } = guidelines.flatMap(({ items }) => items);
  const ours = `. The ${length} items of the checklist are this tool's own reading of them.`;
  return ['The ten guidelines come from ', link('Part 2.7 of "Distributed Systems: Complete Engineering Guide"', ARTICLE), ours];
}

export function markdownAttribution(guidelines: Guidelines): string {
  return attribution(guidelines, (words, url) => `[${words}](${url})`).join('');
}
