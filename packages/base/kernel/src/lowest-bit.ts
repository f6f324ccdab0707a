/** Returns the position of the lowest set bit in a nonzero 32-bit word. */
export const lowestBit = (word: number): number => 31 - Math.clz32(word & -word);
