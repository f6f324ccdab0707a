/** An outside observer's record of the proposals accepted in one Paxos instance. */
export class AcceptanceTracker {
  readonly #ballots = new Map<number, { readonly value: string; readonly acceptors: Set<string> }>();
  #chosen: { readonly number: number; readonly value: string } | undefined;

  /** The chosen value, once there is one. */
  get chosen(): string | undefined {
    return this.#chosen?.value;
  }

  /**
   * Records that an acceptor accepted a proposal and returns any violation.
   *
   * - Each proposal number is issued once, with one value.
   * - P2b: if a proposal with value v is chosen, every higher-numbered proposal has value v ("Paxos Made Simple",
   *   section 2.2). This holds even if a majority accepts a lower-numbered proposal later.
   *
   * @param majority The number of acceptors needed to choose a value.
   */
  record(acceptor: string, number: number, value: string, majority: number): string | undefined {
    const ballot = this.#ballots.get(number) ?? { value, acceptors: new Set<string>() };
    this.#ballots.set(number, ballot);
    if (ballot.value !== value) {
      return `Number ${number} stands for ${ballot.value} and for ${value}: ${acceptor} accepted the second.`;
    }
    ballot.acceptors.add(acceptor);
    if (ballot.acceptors.size >= majority && (this.#chosen === undefined || number < this.#chosen.number)) {
      this.#chosen = { number, value };
    }
    if (this.#chosen === undefined) return undefined;
    for (const [ballotNumber, { value: otherValue, acceptors }] of this.#ballots) {
      if (ballotNumber <= this.#chosen.number || otherValue === this.#chosen.value) continue;
      const acceptorNames = [...acceptors].join(" and ");
      const chosen = `${this.#chosen.value} was chosen by number ${this.#chosen.number}`;
      return `${chosen}, and ${acceptorNames} accepted ${otherValue} by number ${ballotNumber}.`;
    }
    return undefined;
  }
}

/** Checks that an acceptor never retracts a promise or accepts a proposal numbered below it. */
export class PromiseTracker {
  readonly #promised = new Map<string, number>();

  /**
   * @param promised The lowest number it may accept.
   * @param accepted The number of the proposal it just accepted, or 0 for none.
   */
  record(acceptor: string, promised: number, accepted: number): string | undefined {
    const before = this.#promised.get(acceptor) ?? 0;
    if (accepted > 0 && accepted < before) {
      return `${acceptor} had promised number ${before} and accepted number ${accepted}.`;
    }
    if (promised < before) {
      return `${acceptor} had promised number ${before} and now knows of ${promised}.`;
    }
    this.#promised.set(acceptor, promised);
    return undefined;
  }
}
