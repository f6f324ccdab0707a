import { keyedRandom } from "@fieldbook/kernel";
import { flag, integer } from "@fieldbook/lab";
import type { AnyExperiment } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

const ids = 10_000;
/** The first half of the writes mixes up the IDs, and isn't measured. */
const writes = 4 * ids;

/** A counter that wraps around and skips the IDs that are in use. */
export const idAllocator: AnyExperiment = smallModel({
  id: "id-allocator",
  title: "Finding a free ID",
  summary:
    "A table has 10,000 IDs, and a fixed share of them is in use. Each write takes a new ID for one row and frees the row's old ID. To find one, the table advances a counter, wrapping around at the end, until it reaches an ID that's free.",
  leavesOut:
    "Every lookup costs the same, and every row is equally likely to be rewritten. Rows that are never rewritten leave long runs of used IDs, which make some writes far slower than the average.",
  parameters: {
    full: integer("IDs in use", { unit: "%", min: 10, max: 99, default: 99 }, ""),
    oldestFirst: flag("the oldest row is replaced", false, "As in a log. Off: each write replaces a random row."),
  },
  metrics: { lookups: { label: "IDs checked per write", unit: "", digits: 1 } },
  chart: { metric: "lookups", parameter: "full", at: [10, 50, 80, 90, 95, 98, 99] },
  measure({ full, oldestFirst }, seed) {
    const random = keyedRandom(seed);
    const rows = Int32Array.from({ length: (ids * full) / 100 }, (_, row) => row);
    const isUsed = new Uint8Array(ids).fill(1, 0, rows.length);
    let counter = rows.length;
    let lookups = 0;
    for (let write = 0; write < writes; write += 1) {
      if (write === writes / 2) lookups = 0;
      for (lookups += 1; isUsed[counter] === 1; lookups += 1) counter = (counter + 1) % ids;
      const row = oldestFirst ? write % rows.length : random.below(rows.length, 1, write);
      isUsed[rows[row]!] = 0;
      isUsed[counter] = 1;
      rows[row] = counter;
      counter = (counter + 1) % ids;
    }
    return { lookups: lookups / (writes / 2) };
  },
});
