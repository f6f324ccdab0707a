/** Rounds away floating-point error, so that a sum doesn't depend on the order of additions. */
export const roundSum = (sum: number): number => (Number.isInteger(sum) ? sum : Number(sum.toPrecision(12)));
