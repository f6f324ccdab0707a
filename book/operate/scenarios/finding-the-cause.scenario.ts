import type { AnyExperiment } from "@fieldbook/lab";
import { choice, flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { withBound } from "../../modeling/with-bound.ts";
import { between, computeSlowRate, only, retain, without } from "../hunt/events.ts";
import { changedAt } from "../hunt/fleet.ts";
import { Investigation } from "../hunt/investigation.ts";
import { createPlot, getMixedIncident } from "../hunt/plot.ts";
import { blameLongestBar, investigate, leaveOneOut } from "../hunt/solver.ts";

const events = { label: "simulation events", unit: "", digits: 0 } as const;

/** A small model counts as one event, but these run a whole incident. The real count leaves their claims to `npm run verify`. */
const withEventCount = (model: AnyExperiment): AnyExperiment => ({
  ...model,
  run(values, seed) {
    const run = model.run(values, seed);
    return { ...run, events: run.metrics["events"]! };
  },
});

const confounder = smallModel({
  id: "pilot-customers",
  title: "A harmless change that pilot customers get first",
  summary:
    "1,200 access points check in for 15 minutes. One change is slow on one kind of device, and four pilot customers have a lot of both. A second change does nothing at all.",
  leavesOut: "The pilot customers are unusually alike. With more varied pilots, the correlation is weaker.",
  parameters: {
    randomized: flag("random rollout", false, "Give the harmless change to a random tenth of the devices instead."),
    minutes: integer("minutes of data", { unit: "min", min: 1, max: 10, default: 10 }, "Since the changes shipped."),
  },
  metrics: {
    slowWith: { label: "slow with the harmless change", unit: "%", digits: 0 },
    slowWithout: { label: "slow without it", unit: "%", digits: 0 },
    ratio: { label: "times as likely to be slow with it", unit: "", digits: 1 },
    events,
  },
  chart: { metric: "ratio", parameter: "minutes", at: [1, 5, 10] },
  measure({ randomized, minutes }, seed) {
    const plot = createPlot({ shape: "rollout", seed });
    const investigation = new Investigation(plot, randomized);
    const recent = between(investigation.events, changedAt, changedAt + 60 * minutes);
    const slowWith = 100 * computeSlowRate(only(recent, plot.decoy));
    const slowWithout = 100 * computeSlowRate(without(recent, plot.decoy));
    return { slowWith, slowWithout, ratio: slowWith / slowWithout, events: investigation.run.handledEvents };
  },
});

export const pilotCustomers: AnyExperiment = withBound(withEventCount(confounder), "looks-harmless", {
  description: "Check-ins with the harmless change are at most twice as likely to be slow.",
  metric: "ratio",
  atMost: 2,
});

const missed = { label: "incidents with a wrong answer", unit: "%", digits: 0 } as const;

const responses = smallModel({
  id: "five-kinds-of-incident",
  title: "Five kinds of incident",
  summary:
    "Four changes ship, and check-ins get slow. The cause is one change, one of two that shipped together, a server, a customer, or an unrecorded flag. A program that sees only telemetry gets one attempt to fix it.",
  leavesOut:
    "The five kinds are equally common, and the program was written for them. The rates describe this model, not real incidents.",
  parameters: {
    method: choice(
      "method",
      { shortcut: "Roll back the longest red bar", investigate: "Compare, leave out, and read traces" },
      "shortcut",
      "The shortcut blames the change that the most slow check-ins have.",
    ),
    traces: integer("slow traces to read", { min: 1, max: 12, default: 12 }, "The shortcut doesn't read any."),
  },
  metrics: { missed, events },
  chart: { metric: "missed", parameter: "traces", at: [1, 12] },
  measure({ method, traces }, seed) {
    const investigation = new Investigation(getMixedIncident(seed));
    const decide = () => (method === "shortcut" ? blameLongestBar(investigation) : investigate(investigation, traces));
    // Adding a field changes nothing in production, so it doesn't use up the attempt.
    for (let next = decide(); next !== undefined; next = next.kind === "record" ? decide() : undefined)
      investigation.respond(next);
    return { missed: investigation.isFixed ? 0 : 100, events: investigation.run.handledEvents };
  },
});

export const mixedIncidents: AnyExperiment = withBound(withEventCount(responses), "fixed", {
  description: "The first rollback, drain, or block brings the slow rate below 1%.",
  metric: "missed",
  atMost: 0,
});

const keepOneIn = (kind: string) =>
  integer(`keep one ${kind} check-in in`, { min: 1, max: 1_000, default: 100 }, "Kept events are weighted by this.");

const sampling = smallModel({
  id: "debugging-from-a-sample",
  title: "Finding the cause in a sample",
  summary:
    "One of four changes makes about 6% of check-ins slow, and a harmless one comes with it. A program leaves each change out of a weighted sample, and blames the one without which the fewest are slow. A tie counts as wrong.",
  leavesOut: "The sampler knows each request's duration, and never runs out of memory.",
  parameters: { slow: keepOneIn("slow"), normal: keepOneIn("normal") },
  metrics: { missed, kept: { label: "events kept", unit: "", digits: 0 }, events },
  chart: { metric: "kept", parameter: "slow", at: [10, 100] },
  measure({ slow, normal }, seed) {
    const plot = createPlot({ shape: "rollout", seed });
    const investigation = new Investigation(plot);
    const kept = retain(investigation.events, { kind: "sample", slow, normal });
    const isRight = leaveOneOut(kept) === plot.change;
    return { missed: isRight ? 0 : 100, kept: kept.length, events: investigation.run.handledEvents };
  },
});

export const sampledIncidents: AnyExperiment = withBound(withEventCount(sampling), "found", {
  description: "The sample points to the harmful change.",
  metric: "missed",
  atMost: 0,
});
