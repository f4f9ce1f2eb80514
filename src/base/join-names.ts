const LABEL = /^([A-Z])(\d+)$/;

/** The distinct names with commas, and three or more labels in a row as a range: `R1–R3, R7, no-timeout`. */
export function joinNames(names: readonly string[]): string {
  const labels = [...new Set(names)].filter((name) => LABEL.test(name)).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const runs: string[][] = [];
  for (const label of labels) {
    const run = runs.at(-1);
    if (run?.at(-1) === `${label.charAt(0)}${Number(label.slice(1)) - 1}`) run.push(label);
    else runs.push([label]);
  }
  const ranges = runs.map((run) => (run.length < 3 ? run.join(', ') : [run[0], run.at(-1)].join('–')));
  return [...ranges, ...new Set(names.filter((name) => !LABEL.test(name)))].join(', ');
}
