/** Maelstrom's topologies, keyed by the value of `--topology`. */
const neighbors: Readonly<Record<string, (nodes: number) => (node: number) => readonly number[]>> = {
  line: () => (node) => [node - 1, node + 1],
  grid(nodes) {
    const side = Math.ceil(Math.sqrt(nodes));
    return (node) => [
      node + side,
      node - side,
      ...((node + 1) % side === 0 ? [] : [node + 1]),
      ...(node % side === 0 ? [] : [node - 1]),
    ];
  },
  tree: () => tree(2),
  tree2: () => tree(2),
  tree3: () => tree(3),
  tree4: () => tree(4),
  total: (nodes) => () => Array.from({ length: nodes }, (_, node) => node),
};

const tree =
  (branches: number) =>
  (node: number): readonly number[] => [
    ...(node === 0 ? [] : [Math.floor((node - 1) / branches)]),
    ...Array.from({ length: branches }, (_, branch) => node * branches + branch + 1),
  ];

export const topologies: readonly string[] = Object.keys(neighbors);

/** Maps each node's name to its neighbors' names. */
export function buildTopology(kind: string, names: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const getNeighbors = neighbors[kind]!(names.length);
  return Object.fromEntries(
    names.map((name, node) => [
      name,
      getNeighbors(node).flatMap((other) => (other === node ? [] : (names[other] ?? []))),
    ]),
  );
}
