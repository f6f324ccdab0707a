import { keyedRandom } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

interface Version {
  readonly value: string;
  readonly time: number;
}

const rowCount = 100;

/** A partitioned server updates some rows and logs the changes for its peer. */
function generateLocalChanges(
  random: KeyedRandom,
  server: number,
  changed: number,
): readonly (readonly [number, Version])[] {
  return Array.from({ length: rowCount }, (_, row) => ({ row, draw: random.unit(1, server, row) }))
    .toSorted((a, b) => a.draw - b.draw)
    .slice(0, changed)
    .map(({ row }) => [row, { value: `${server}: ${row}`, time: random.unit(2, server, row) }]);
}

/** Two servers accept writes to the same rows and replicate to each other. */
export const twoLeaders: AnyExperiment = smallModel({
  id: "two-leaders",
  title: "Two leaders change the same rows",
  summary:
    "Two servers with the same 100 rows are partitioned, and some rows are changed on each. Then each applies " +
    "the other’s changes in order.",
  leavesOut: "Inserts with the same key, which stop replication in PostgreSQL.",
  parameters: {
    changed: integer(
      "rows changed on each side",
      { min: 0, max: rowCount, default: 50 },
      "Each side picks its own rows.",
    ),
    newest: flag(
      "last write wins",
      false,
      "A server compares timestamps before it applies a change. Otherwise it applies whatever it receives.",
    ),
  },
  metrics: {
    differ: { label: "rows that end up different", unit: "", digits: 0 },
    gone: { label: "acknowledged changes lost", unit: "", digits: 0 },
  },
  chart: { metric: "differ", parameter: "changed", at: [0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100] },
  measure({ changed, newest: lastWriteWins }, seed) {
    const random = keyedRandom(seed);
    const logs = [0, 1].map((server) => generateLocalChanges(random, server, changed));
    const tables = logs.map((log) => new Map(log));
    for (const [server, table] of tables.entries()) {
      for (const [row, change] of logs[1 - server]!) {
        if (!lastWriteWins || change.time > (table.get(row)?.time ?? -1)) table.set(row, change);
      }
    }
    const first = tables[0]!;
    const second = tables[1]!;
    const diverged = [...first].filter(([row, { value }]) => second.get(row)?.value !== value).length;
    const surviving = new Set(tables.flatMap((table) => [...table.values()].map(({ value }) => value)));
    const lost = logs.flat().filter(([, { value }]) => !surviving.has(value)).length;
    return { differ: diverged, gone: lost };
  },
});

/** A replica in a leaderless store goes down, and other servers store hints for it for a limited time. */
export const hintedHandoff: AnyExperiment = smallModel({
  id: "kept-hints",
  title: "Hinted handoff",
  summary:
    "A key has three replicas, and a write needs two of them. One replica is down for several hours. Another " +
    "server stores each missed write as a hint, unless the replica has been down too long, and delivers the " +
    "hints when it comes back.",
  leavesOut: "Reads, which repair what they touch. Hints are never lost, and every write has a different key.",
  parameters: {
    down: integer(
      "replica down for",
      { unit: "h", min: 0, max: 24, default: 4 },
      "Then it comes back with its old data.",
    ),
    window: integer("hint window", { unit: "h", min: 0, max: 24, default: 3 }, "Cassandra's max_hint_window."),
    repair: flag("repair afterward", false, "The replicas compare their data and copy over whatever is missing."),
  },
  metrics: {
    lacks: { label: "writes missing from the replica", unit: "", digits: 0 },
    hints: { label: "hints delivered", unit: "", digits: 0 },
  },
  chart: { metric: "lacks", parameter: "down", at: [0, 1, 2, 3, 4, 5, 6, 8, 12, 24] },
  measure({ down: downHours, window, repair }, seed) {
    const random = keyedRandom(seed);
    const replicas = [new Set<number>(), new Set<number>(), new Set<number>()];
    const [recovered, ...healthy] = replicas;
    const hints: number[] = [];
    const writes = (downHours + 1) * 1_000;
    for (let write = 0; write < writes; write += 1) {
      // Hours since the replica went down.
      const time = (write + random.unit(1, write)) / 1_000;
      for (const replica of healthy) replica.add(write);
      if (time >= downHours) recovered!.add(write);
      else if (time < window) hints.push(write);
    }
    for (const write of hints) recovered!.add(write);
    if (repair) for (const replica of healthy) for (const write of replica) recovered!.add(write);
    const missing = [...healthy[0]!].filter((write) => !recovered!.has(write)).length;
    return { lacks: missing, hints: hints.length };
  },
});
