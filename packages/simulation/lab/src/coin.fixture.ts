import { keyedRandom } from "@fieldbook/kernel";
import { defineExperiment } from "./experiment.ts";

/** A test experiment: a coin that lands heads for a given fraction of seeds, and a metric with a known mean. */
export const coin = defineExperiment({
  id: "coin",
  title: "A coin",
  summary: "Tossed once per run.",
  leavesOut: "The edge.",
  parameters: {
    heads: { kind: "number", label: "heads", unit: "%", min: 0, max: 100, default: 50, help: "How often." },
    unsure: { kind: "flag", label: "unsure", default: false, help: "Every tenth seed has no verdict." },
  },
  properties: { tails: { description: "The coin lands tails." }, tossed: { description: "There was a toss." } },
  metrics: { height: { label: "height", unit: "cm", digits: 1 } },
  validate: ({ heads }) => (heads === 13 ? "13% is unlucky." : undefined),
  run(values, seed, propertyIds = ["tails", "tossed"]) {
    const random = keyedRandom(seed);
    const unknown = values.unsure && seed % 10 === 0;
    const heads = random.chance(values.heads * 10_000, 1, 0);
    const verdicts = {
      tails: {
        verdict: unknown ? ("unknown" as const) : heads ? ("violated" as const) : ("holds" as const),
        message: "Observed.",
      },
      tossed: { verdict: "holds" as const, message: "Always." },
    };
    return {
      verdicts: Object.fromEntries(Object.entries(verdicts).filter(([name]) => propertyIds.includes(name))),
      metrics: { height: 100 + 20 * random.unit(2, 0) },
      traceHash: random.u32(3, 0).toString(16).padStart(16, "0"),
      events: 1,
    };
  },
  picture: () => ({ kind: "time-series", x: [], panels: [], spans: [], description: "Nothing to see." }),
});
