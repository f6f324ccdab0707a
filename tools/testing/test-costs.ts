/**
 * The CPU time of one test file. It includes its hooks, the imports that it's first to load, and, on Linux, its child
 * processes, but not the shared PostgreSQL server.
 */
export interface FileCost {
  readonly file: string;
  readonly seconds: number;
  readonly tests: readonly { readonly name: string; readonly seconds: number }[];
}

/** The fast tier's share of the measured CPU time. A share gives the same list on a faster or slower machine. */
const fastShare = 0.13;

/** These enforce the project's rules, so `npm test` runs them at any cost. */
const alwaysFast = new Set(
  [
    "architecture/architecture",
    "book/evidence",
    "book/numbers",
    "book/snippets",
    "released-names/exports",
    "released-names/names",
  ].map((name) => `tests/${name}.test.ts`),
);

const getPackage = (file: string): string => /^(?:packages\/)?[^/]+/.exec(file)![0];

export const sumSeconds = (costs: readonly FileCost[]): number => costs.reduce((sum, { seconds }) => sum + seconds, 0);

/**
 * Chooses the files that move to the slow tier, heaviest first, until the rest fit the fast tier's share. Every package
 * keeps at least half of its files.
 */
export function chooseHeavyFiles(costs: readonly FileCost[]): FileCost[] {
  const byPackage = Map.groupBy(costs, ({ file }) => getPackage(file));
  const candidates = [...byPackage.values()].flatMap((files) =>
    sortByCost(files.filter(({ file }) => !alwaysFast.has(file))).slice(0, Math.floor(files.length / 2)),
  );
  const heavy: FileCost[] = [];
  let excess = sumSeconds(costs) * (1 - fastShare);
  for (const cost of sortByCost(candidates)) {
    if (excess <= 0) break;
    heavy.push(cost);
    excess -= cost.seconds;
  }
  return heavy;
}

export const sortByCost = <Cost extends { readonly seconds: number }>(costs: readonly Cost[]): Cost[] =>
  costs.toSorted((a, b) => b.seconds - a.seconds);

/** Formats `heavy-tests.json`, sorted by path so that its diffs are small. */
export function formatHeavyList(heavy: readonly FileCost[]): string {
  const sorted = heavy.toSorted((a, b) => (a.file < b.file ? -1 : 1));
  const entries = sorted.map(({ file, seconds }) => [file, Number(seconds.toFixed(1))]);
  return `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`;
}
