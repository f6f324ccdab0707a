import { exercise } from "fieldbook/exercises";

// `counts` maps names to counts, and the total is their sum.
export const counter = exercise("count-offline", {
  // This server counts `amount` new visitors.
  add(counts, amount, ctx) {
    counts.set(ctx.self, (counts.get(ctx.self) ?? 0) + amount);
  },

  // Another server sends its count for a name.
  merge(counts, name, count, ctx) {
    if (count > (counts.get(name) ?? 0)) counts.set(name, count);
  },
});
