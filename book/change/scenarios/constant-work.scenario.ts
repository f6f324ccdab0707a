import { milliseconds, seconds } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import { decimal, defineGraphExperiment, flag, integer, threeDigits } from "@fieldbook/lab";

const crisisStart = 60;
const crisisEnd = 90;

/** A control plane whose load doesn't depend on the rate of change. */
export const constantWork = defineGraphExperiment({
  id: "constant-work",
  title: "Constant work",
  summary:
    "A control plane distributes config. Either every host polls for all of it at a fixed interval, or each change is pushed to every host. For 30 seconds, changes spike, as they would during a zone failover.",
  leavesOut: "Messages are the same size either way, hosts don't fail, and nothing is retried.",
  parameters: {
    constant: flag("hosts poll at fixed intervals", true, "Off: each change is pushed to every host immediately."),
    hosts: integer(
      "hosts",
      { min: 10, max: 500, step: 10, default: 100 },
      "Number of hosts that need the configuration.",
    ),
    calm: decimal(
      "normal change rate",
      { unit: "/s", min: 0.1, max: 20, step: 0.1, default: 1 },
      "Configuration changes per second in normal operation.",
    ),
    factor: integer(
      "change rate multiplier during the crisis",
      { unit: "times", min: 1, max: 50, default: 20 },
      "How much the change rate increases during the crisis.",
    ),
  },
  properties: { steady: { description: "Control plane load rises by at most 10% during the crisis." } },
  metrics: {
    calmBusy: { label: "busy servers, normal", unit: "", digits: 2 },
    crisisBusy: { label: "busy servers, crisis", unit: "", digits: 2 },
  },
  graph: ({ constant, hosts, calm: normalRate, factor }): ServiceGraph => {
    const crisis = { at: seconds(crisisStart), until: seconds(crisisEnd), description: "everything changes" };
    const control = {
      instances: 1,
      concurrency: 1_000_000,
      steps: [{ kind: "work" as const, time: { kind: "constant" as const, value: milliseconds(5) } }],
    };
    const changes = { kind: "poisson", rate: normalRate } as const;
    return {
      name: "A control plane",
      duration: seconds(120),
      sources: constant
        ? {
            hosts: { arrivals: { kind: "constant", rate: hosts }, calls: { to: "control-plane" } },
            changes: { arrivals: changes, calls: { to: "store" } },
          }
        : { changes: { arrivals: changes, calls: { to: "pusher" } } },
      services: {
        "control-plane": control,
        ...(constant
          ? { store: { ...control, steps: [{ kind: "work", time: { kind: "constant", value: 1 } }] } }
          : {
              pusher: {
                instances: 1,
                concurrency: 1_000_000,
                steps: [{ kind: "fan-out", call: { to: "control-plane" }, count: hosts }],
              },
            }),
      },
      incidents: [{ kind: "traffic", source: "changes", factor, ...crisis }],
    };
  },
  findings: (_, run) => {
    const { busy } = run.services["control-plane"]!.use;
    const mean = (from: number, to: number): number => {
      const slices = busy.slice(Math.floor((from * 1e6) / run.slice), Math.floor((to * 1e6) / run.slice));
      return slices.reduce((sum, value) => sum + value, 0) / slices.length;
    };
    const normalLoad = mean(5, crisisStart);
    const crisisLoad = mean(crisisStart + 1, crisisEnd);
    const message = `${threeDigits(normalLoad)} control plane servers are busy in normal operation, and ${threeDigits(crisisLoad)} during the crisis.`;
    return {
      verdicts: { steady: { verdict: crisisLoad <= normalLoad * 1.1 ? "holds" : "violated", message } },
      metrics: { calmBusy: normalLoad, crisisBusy: crisisLoad },
      description: message,
    };
  },
});
