/**
 * The ring: Karger, Lehman, Leighton, Panigrahy, Levine, Lewin, "Consistent Hashing and Random Trees" (STOC 1997), section 4,
 * with several points per node, which Dynamo calls virtual nodes (SOSP 2007, section 4.2).
 */
import { hashText } from "@fieldbook/kernel";

const pointsPerNode = 3;

/**
 * Returns the distinct nodes in ring order, starting at a key. The first N are its preference list (SOSP
 * 2007, section 4.3), and the rest are fallbacks.
 */
export function walkRing(members: readonly string[], key: number): string[] {
  const from = hashText(`key ${key}`) >>> 0;
  const points = members.flatMap((node) =>
    Array.from({ length: pointsPerNode }, (_, point) => {
      const position = hashText(`${node}, point ${point}`) >>> 0;
      // The clockwise distance from the key to the point.
      return { node, distance: position >= from ? position - from : position - from + 2 ** 32 };
    }),
  );
  points.sort((a, b) => a.distance - b.distance || (a.node < b.node ? -1 : 1));
  return [...new Set(points.map(({ node }) => node))];
}
