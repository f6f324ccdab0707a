import { keyedRandom } from "@fieldbook/kernel";
import { integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

const breakIns = 4_000;
const hoursInFourWeeks = 4 * 7 * 24;

export const temporaryAccess = smallModel({
  id: "temporary-access",
  title: "Waiting for temporary access",
  summary:
    "An engineer borrows an administrator role for an hour at random times. An attacker who's in her account during that hour gets it too.",
  leavesOut: "Nights and weekends are like any other hour, and the attacker never requests the role.",
  parameters: {
    stayHours: integer(
      "attacker's stay",
      { unit: "h", min: 12, max: 672, step: 12, default: 336 },
      "Until the session expires or the malware is found.",
    ),
    grants: integer("grants in four weeks", { min: 1, max: 40, default: 4 }, "On average. Each lasts an hour."),
  },
  metrics: { reached: { label: "break-ins that reach the role", unit: "%", digits: 0 } },
  chart: { metric: "reached", parameter: "stayHours", at: [12, 72, 168, 336, 672] },
  measure({ stayHours, grants }, seed) {
    const random = keyedRandom(seed);
    let reached = 0;
    for (let breakIn = 0; breakIn < breakIns; breakIn += 1) {
      let hour = 0;
      while (hour < stayHours && random.below(hoursInFourWeeks, 1, breakIn, hour) >= grants) hour += 1;
      if (hour < stayHours) reached += 1;
    }
    return { reached: (100 * reached) / breakIns };
  },
});
