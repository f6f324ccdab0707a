/** The coefficients that limit a system's scalability. */
export interface Scalability {
  /** σ (contention), the fraction of work that only one node can do at a time. */
  readonly contention: number;
  /** κ (coherency), the cost of keeping each pair of nodes consistent. At least 0. */
  readonly coherency: number;
}

/**
 * The Universal Scalability Law: the throughput of N nodes relative to one, N / (1 + σ (N − 1) + κ N (N − 1)). Gunther,
 * "Guerrilla Capacity Planning" (2007), chapter 4. With κ = 0, it's Amdahl's law: Amdahl, "Validity of the Single
 * Processor Approach", AFIPS 1967.
 *
 * @param nodes At least 1.
 */
export function computeScaledThroughput({ contention, coherency }: Scalability, nodes: number): number {
  if (!(nodes >= 1 && nodes < Infinity)) throw new RangeError(`The number of nodes must be at least 1; got ${nodes}.`);
  return nodes / (1 + contention * (nodes - 1) + coherency * nodes * (nodes - 1));
}
