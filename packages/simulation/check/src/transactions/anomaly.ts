import type { Value } from "../history.ts";
import { anomalyNames } from "./anomaly-name.ts";
import type { AnomalyName, AnomalyOrder } from "./anomaly-name.ts";
import type { IsolationLevel } from "./level-definitions.ts";

/** The reason one transaction must precede another. */
export interface Dependency {
  /**
   * The kind of dependency:
   *
   * - `ww`: `from` wrote a version of the key, and `to` wrote a later one
   * - `wr`: `to` read a version that `from` wrote
   * - `rw`: `from` read a version of the key, and `to` wrote a later one
   * - `process`: the same process ran `from` first
   * - `real-time`: `from` finished before `to` began
   */
  readonly kind: "ww" | "wr" | "rw" | "process" | "real-time";
  /** Transaction indexes. */
  readonly from: number;
  readonly to: number;
  readonly key?: Value;
}

/** A few transactions whose results contradict each other or violate an isolation level. */
export interface Anomaly {
  readonly name: AnomalyName;
  readonly order: AnomalyOrder;
  /** Transaction indexes. The one with the invalid read comes first, and a cycle may start anywhere. */
  readonly transactions: readonly number[];
  /** The key and value of a single invalid read. */
  readonly key?: Value;
  readonly value?: Value;
  /** The dependency cycle, if the anomaly is one. */
  readonly cycle?: readonly Dependency[];
  /** For an anomaly found by searching commit orders, the level that the search ruled out. */
  readonly violates?: IsolationLevel;
  /** Anti-dependencies (`rw`). In every commit order, at least one of them is a read that `violates` forbids. */
  readonly staleReads?: readonly Dependency[];
}

/** Counts anomalies and stores the smallest example of each kind. */
export class AnomalyCollection {
  readonly #examples = new Map<string, Anomaly>();
  readonly counts = new Map<AnomalyName, number>();

  add(anomaly: Anomaly): void {
    const id = `${anomaly.name} ${anomaly.order}`;
    const existing = this.#examples.get(id);
    if (existing === undefined || anomaly.transactions.length < existing.transactions.length) {
      this.#examples.set(id, anomaly);
    }
    this.counts.set(anomaly.name, (this.counts.get(anomaly.name) ?? 0) + 1);
  }

  /** The examples, most severe first. */
  get all(): readonly Anomaly[] {
    const getRank = ({ name }: Anomaly): number => anomalyNames.indexOf(name);
    return [...this.#examples.values()].sort((a, b) => getRank(a) - getRank(b));
  }
}
