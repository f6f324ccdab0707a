type Spread = <Shape extends object>(record: Shape) => Shape;

/**
 * Engines keep an inline cache of object shapes for each call site. A single spread would go megamorphic and be slow,
 * so there are several.
 */
const spreads: readonly Spread[] = [
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
  (record) => ({ ...record }),
];

/**
 * Picks a call site for making a shallow copy.
 *
 * @param site Any integer that's usually the same for records with the same keys.
 */
export const spreadOf = (site: number): Spread => spreads[site & (spreads.length - 1)]!;
