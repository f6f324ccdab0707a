import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { Action, ServiceGraph } from "@fieldbook/load";
import { listServiceCalls } from "@fieldbook/load/declare";
import { forever, minute } from "./clock.ts";
import type { Change } from "./drill.ts";
import type { Verb } from "./verbs.ts";

/** A change, with the actions that undo the faults it caused. */
export interface RevertibleChange extends Change {
  undo(at: Microseconds): readonly Action[];
}

/** The service that a verb is applied to. */
export interface Target {
  readonly service: string;
  readonly graph: ServiceGraph;
  /** The service's changes before the page, oldest first. */
  readonly changes: readonly RevertibleChange[];
}

/** The default effect of a verb and amount on a target. A drill can override it. */
export interface Effect {
  /** The last part of the action's ID, and its label. */
  readonly amount?: readonly [id: string, label: string];
  readonly name: string;
  readonly done: string;
  readonly means: string;
  readonly ready: Microseconds;
  readonly duration?: Microseconds;
  readonly once?: true;
  /** Set if the target has nothing to apply the verb to: the reason, and the timeline entry that replaces `done`. */
  readonly noOp?: { readonly because: string; readonly done: string };
  does(ready: Microseconds): readonly Action[];
}

const halfMinute = seconds(30);

const listCalls = ({ sources, services }: ServiceGraph) => [
  ...Object.entries(sources).map(([from, { calls }]) => ({ from, ...calls })),
  ...Object.entries(services).flatMap(([from, service]) =>
    listServiceCalls(service, from).map(([, call]) => ({ from, ...call })),
  ),
];

const createRollingRestart = (service: string, ready: Microseconds): Action => ({
  kind: "rollout",
  service,
  what: "version",
  at: 0,
  waves: [0.25, 0.5, 0.75, 1],
  bake: Math.round(ready / 4),
  restart: seconds(10),
});

const drain = ({ service, graph }: Target): readonly Effect[] =>
  Array.from({ length: graph.services[service]!.instances }, (_, index) => {
    const instance = `${service}-${index + 1}`;
    return {
      amount: [String(index + 1), instance],
      name: `Drain ${instance}`,
      done: `Drained ${instance}`,
      means: `Removes ${instance} for the rest of the drill, once its requests have finished.`,
      ready: halfMinute,
      does: (at) => [{ kind: "drain", at, service, instance: index + 1 }],
    };
  });

const escalate = ({ service }: Pick<Target, "service">): readonly Effect[] => [
  {
    name: `Escalate to ${service}`,
    done: `Escalated to ${service}`,
    means: `Asks the ${service} on-call what they see. You can keep working meanwhile.`,
    ready: 3 * minute,
    does: () => [],
  },
];

function failOver({ service, graph }: Target): readonly Effect[] {
  // Failing over bypasses any fault that's specific to one instance.
  const bypassed = (graph.incidents ?? []).flatMap((fault, index) =>
    "instance" in fault && fault.service === service ? [index] : [],
  );
  return [
    {
      name: `Fail over ${service}`,
      done: `Failed over ${service}`,
      means: `Moves ${service} to standby instances with the same version, config, and size. It's down during the move.`,
      ready: 2 * minute,
      does: (at) => [
        { kind: "down", at: 0, until: at, service },
        ...bypassed.map((incident): Action => ({ kind: "end-incident", at, incident })),
      ],
    },
  ];
}

const fixForward = ({ service, changes }: Target): readonly Effect[] => [
  {
    name: `Fix ${service} forward`,
    done: `Started a fix for ${service}`,
    means: `Has a developer look for a bug in the code or config of ${service} and ship a fix.`,
    ready: 20 * minute,
    does: (at) => changes.flatMap((change) => change.undo(at)),
  },
];

function flushCache({ service, graph }: Target): readonly Effect[] {
  const cached = listCalls(graph).filter(({ from, to, cache }) => cache !== undefined && [from, to].includes(service));
  return [
    {
      name: `Flush the ${service} cache`,
      done: `Flushed the ${service} cache`,
      means: `Empties any cache that ${service} uses or sits behind.`,
      ready: halfMinute,
      ...(cached.length === 0 && {
        noOp: { because: `No call to or from ${service} is cached.`, done: `Found no ${service} cache to flush` },
      }),
      does: (at) => cached.map(({ to }) => ({ kind: "cache-flush", at, until: at, service: to })),
    },
  ];
}

function limitQueue({ service, graph }: Target): readonly Effect[] {
  const configuredBound = graph.services[service]!.queue?.bound ?? "unlimited";
  return [5, 100, 2_000].map((bound) => ({
    amount: [String(bound), String(bound)],
    name: `Limit the ${service} queue to ${bound}`,
    done: `Limited the ${service} queue to ${bound}`,
    means: `Each ${service} instance queues up to ${bound} requests (configured: ${configuredBound}) and rejects the rest.`,
    ready: halfMinute,
    does: (at) => [{ kind: "queue-bound", at, until: forever, service, bound }],
  }));
}

const retryLimits = [
  { id: "none", label: "no retries", description: "don't retry", limit: { attempts: 1 } },
  { id: "one", label: "1 retry", description: "retry at most once", limit: { attempts: 2 } },
  { id: "budget", label: "10% budget", description: "retry at most one call in ten", limit: { budget: 0.1 } },
] as const;

function limitRetries({ service, graph }: Target): readonly Effect[] {
  // Players name either end of a call, so the limit applies to both the service's callers and its own calls.
  const retried = listCalls(graph).filter(({ from, to, retry }) => retry !== undefined && [from, to].includes(service));
  return retryLimits.map(({ id, label, description, limit }) => ({
    amount: [id, label],
    name: `Limit retries at ${service} (${label})`,
    done: `Limited retries at ${service} (${label})`,
    means: `Calls to and from ${service} ${description}.`,
    ready: halfMinute,
    ...(retried.length === 0 && {
      noOp: { because: `No call to or from ${service} is retried.`, done: `Found no retries to limit at ${service}` },
    }),
    does: (at) => retried.map(({ to }) => ({ kind: "limit-retries", at, service: to, ...limit })),
  }));
}

const restart = ({ service }: Target): readonly Effect[] => [
  {
    amount: ["all", "all at once"],
    name: `Restart ${service} all at once`,
    done: `Restarted ${service} all at once`,
    means: `Stops every ${service} instance, dropping its requests, and starts it again.`,
    ready: halfMinute,
    does: (until) => [{ kind: "down", at: 0, until, service }],
  },
  {
    amount: ["rolling", "rolling"],
    name: `Restart ${service} in waves`,
    done: `Restarted ${service} in waves`,
    means: `Drains and restarts the ${service} instances a quarter at a time.`,
    ready: 2 * minute,
    does: (ready) => [createRollingRestart(service, ready)],
  },
];

const rollBack = ({ service, changes }: Target): readonly Effect[] =>
  (["config", "deploy"] as const).map((kind) => {
    const last = changes.findLast((change) => change.kind === kind);
    const changeName = `${service} ${kind === "config" ? "config change" : "deploy"}`;
    const noOp = {
      because: `No ${changeName} was logged before the page.`,
      done: `Found no ${changeName} to roll back`,
    };
    return {
      amount: [kind, kind],
      name: `Roll back the last ${changeName}`,
      done: `Rolled back the last ${changeName}`,
      means: `Reverts the last ${changeName}${last === undefined ? "" : `, from ${last.at}`}.`,
      ready: kind === "config" ? minute : 2 * minute,
      once: true,
      ...(last === undefined && { noOp }),
      does: (at) =>
        last === undefined ? [] : [...(kind === "deploy" ? [createRollingRestart(service, at)] : []), ...last.undo(at)],
    };
  });

const scale = ({ service }: Target): readonly Effect[] => [
  {
    amount: ["in", "−1"],
    name: `Scale ${service} −1`,
    done: `Scaled ${service} −1`,
    means: `Removes one ${service} instance, unless it's the only one.`,
    ready: halfMinute,
    does: (at) => [{ kind: "drain", at, service }],
  },
  ...[1, 3, 10].map((instances): Effect => ({
    amount: [String(instances), `+${instances}`],
    name: `Scale ${service} +${instances}`,
    done: `Scaled ${service} +${instances}`,
    means: `Starts ${instances} more ${service} ${instances === 1 ? "instance" : "instances"}.`,
    ready: 3 * minute,
    does: (at) => [{ kind: "add-instances", at, until: forever, service, instances }],
  })),
];

const shedDuration = 5 * minute;

const shedLoad = ({ service }: Target): readonly Effect[] => [
  ...[25, 50, 80].map((percent): Effect => ({
    amount: [String(percent), `${percent}%`],
    name: `Shed ${percent}% at ${service}`,
    done: `Shed ${percent}% at ${service}`,
    means: `Rejects ${percent}% of requests to ${service}, including retries, for 5 min. Replaces any earlier setting.`,
    ready: halfMinute,
    duration: shedDuration,
    does: (at) => [{ kind: "shed", at, until: at + shedDuration, service, share: percent / 100 }],
  })),
  {
    amount: ["stop", "stop"],
    name: `Stop shedding at ${service}`,
    done: `Stopped shedding at ${service}`,
    means: `Admits all requests to ${service} again.`,
    ready: halfMinute,
    does: (at) => [{ kind: "shed", at, until: forever, service, share: 0 }],
  },
];

function toggleFlag({ changes }: Target): readonly Effect[] {
  const latest = new Map(changes.flatMap((change) => (change.flag === undefined ? [] : [[change.flag, change]])));
  return [...latest.keys()].toSorted().map((flag) => ({
    amount: [flag, flag],
    name: `Toggle ${flag}`,
    done: `Toggled ${flag}`,
    means: `Sets ${flag} back to its value before ${latest.get(flag)!.at}.`,
    ready: halfMinute,
    once: true,
    does: (at) => latest.get(flag)!.undo(at),
  }));
}

/** Lists each verb's effects on a target, one per amount. */
export const effectsOf = {
  drain,
  escalate,
  "fail-over": failOver,
  "fix-forward": fixForward,
  "flush-cache": flushCache,
  "limit-queue": limitQueue,
  "limit-retries": limitRetries,
  restart,
  "roll-back": rollBack,
  scale,
  "shed-load": shedLoad,
  "toggle-flag": toggleFlag,
} as const satisfies Record<Verb, (target: Target) => readonly Effect[]>;
