import { avalanche, keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { choice, integer } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";
import { smallModel } from "../../modeling/small-model.ts";

const recordCount = 1_000;
const bits = 6;

const parameters = {
  damaged: integer("records affected", { unit: "%", min: 0, max: 100, default: 30 }, "On replica B."),
  fault: choice(
    "replica B",
    { flip: "flips one bit", missed: "missed the last write" },
    "flip",
    "A missed write leaves an older timestamp. A flipped bit doesn’t.",
  ),
  rule: choice(
    "repair keeps",
    { newest: "the newest value", checksum: "the newest with a valid checksum", vote: "the newest, by majority" },
    "newest",
    "If there’s still a tie, the larger value wins.",
  ),
  damagedOnC: integer(
    "records damaged on replica C",
    { unit: "%", min: 0, max: 100, default: 0 },
    "A second disk flips bits, independently of B.",
  ),
} as const;
type Values = ValuesOf<typeof parameters>;

interface Stored {
  readonly value: number;
  readonly timestamp: number;
  readonly checksum: number;
}

const write = (value: number, timestamp: number): Stored => ({ value, timestamp, checksum: avalanche(value) });

function pickWinner(replicas: readonly Stored[], rule: Values["rule"]): Stored {
  const countVotes = ({ value }: Stored): number =>
    rule === "vote" ? replicas.filter((other) => other.value === value).length : 0;
  return replicas
    .filter(({ value, checksum }) => rule !== "checksum" || avalanche(value) === checksum)
    .toSorted((a, b) => b.timestamp - a.timestamp || countVotes(b) - countVotes(a) || b.value - a.value)[0]!;
}

/** The scene shows the first records, with one row per replica. */
const shownRecords = 10;

/** Records one column. Replica A always has the good value. */
function recordRepair(record: Recorder, index: number, replicas: readonly Stored[], winner: Stored): void {
  const good = replicas[0]!;
  const damagedRows = [1, 2].filter((row) => replicas[row] !== good);
  const repairedAt = index + 3;
  const isLost = winner.value !== good.value;
  if (damagedRows.length > 0) record(mark(repairedAt, isLost ? "spread" : "repaired"));
  if (index >= shownRecords) return;
  const show = (at: number, row: number, { value }: Stored, name: string): void => {
    record(state(at, `${row}/${index}`, name));
    record(state(at, `${row}/${index}/text`, value));
  };
  for (const row of [0, 1, 2]) {
    show(0, row, good, "intact");
    record(state(repairedAt, `${row}/cursor`, index + 1));
    if (isLost) show(repairedAt, row, winner, "corrupt");
  }
  if (damagedRows.length === 0) return;
  record(mark(1, "fault"));
  for (const row of damagedRows) {
    const copy = replicas[row]!;
    const isStale = copy.timestamp < good.timestamp;
    show(1, row, copy, isStale ? "stale" : "corrupt");
    record(state(1, `${row}/${index}-${index}`, isStale ? "missed" : `${good.value} → ${copy.value}`));
    record(state(1, row, isStale ? "missed some writes" : "its disk flips bits"));
    if (!isLost) show(repairedAt, row, winner, "repaired");
  }
  if (isLost) record(state(repairedAt, `0/${index}-${index}`, `from ${"ABC"[replicas.indexOf(winner)]}`, "bad"));
  const loser = isLost ? good : replicas[damagedRows[0]!]!;
  record(state(repairedAt, `2/${index}-${index}`, `${winner.value} beats ${loser.value}`, isLost ? "bad" : "ok"));
}

/** Anti-entropy over three replicas, one or two of which have a bad disk. */
export const replicaRepair: AnyExperiment = smallModel({
  id: "replica-repair",
  title: "Repairing three replicas",
  summary:
    "Three replicas hold 1,000 records, and some are damaged on one or two of them. A repair job compares each record " +
    "across the replicas, picks a winner, and writes it to all three.",
  leavesOut: "New writes during the repair, and damage to timestamps or to all three replicas.",
  parameters,
  metrics: { spread: { label: "damaged records that end up wrong everywhere", unit: "%", digits: 0 } },
  chart: { metric: "spread", parameter: "damaged", at: [5, 10, 30, 60, 100] },
  measure({ damaged, fault, rule, damagedOnC }, seed, record) {
    const random = keyedRandom(seed);
    let [affected, spread] = [0, 0];
    for (let index = 0; index < recordCount; index += 1) {
      const good = write(random.below(1 << bits, 1, index), 2);
      const flip = (stream: number): Stored => ({
        ...good,
        value: good.value ^ (1 << random.below(bits, stream, index)),
      });
      const bad = fault === "flip" ? flip(2) : write(good.value >> 1, 1);
      const onB = 100 * random.unit(3, index) < damaged ? bad : good;
      const onC = 100 * random.unit(4, index) < damagedOnC ? flip(5) : good;
      const replicas = [good, onB, onC];
      const winner = pickWinner(replicas, rule);
      affected += Number(onB !== good || onC !== good);
      spread += Number(winner.value !== good.value);
      if (record) recordRepair(record, index, replicas, winner);
    }
    return { spread: (100 * spread) / Math.max(1, affected) };
  },
});
