import type { Autoscaling, Queue, QueueOrder, Service, Shedding, Step } from "../graph/declaration.ts";
import { sumStatedShares } from "../graph/steps.ts";
import { listOf, orKeyword, recordOf } from "./collections.ts";
import { object, optional, required, withDefault } from "./fields.ts";
import { kinds } from "./kinds.ts";
import { count, duration, referenceTo, number, fraction, boolean, keyword } from "./quantities.ts";
import { call } from "./read-call.ts";
import { distribution } from "./read-distribution.ts";
import { when } from "./read-population.ts";
import type { ParseContext } from "./parse-context.ts";

export const queueOrder = kinds<QueueOrder>({
  name: "a queue discipline",
  variants: {
    fifo: { description: "First in, first out.", fields: {}, example: "fifo" },
    lifo: { description: "Last in, first out.", fields: {}, example: "lifo" },
    priority: { description: "By request priority, then FIFO.", fields: {}, example: "priority" },
    fair: { description: "Round robin between tenants.", fields: {}, example: "fair" },
    codel: {
      description: "FIFO, but drops requests while the wait stays above a target (Nichols and Jacobson 2012).",
      fields: {
        target: withDefault(duration(1), "The acceptable wait.", 5_000, "5 ms"),
        interval: withDefault(duration(1), "How long the wait may exceed the target.", 100_000, "100 ms"),
      },
      shortForms: ["codel <target> within <interval>"],
      example: "codel 5 ms within 100 ms",
    },
  },
});

const queue = object<Queue>({
  name: "a queue",
  fields: {
    bound: optional(
      count(0, 100_000_000),
      "Maximum queue length per instance; further requests are rejected.",
      "unbounded",
    ),
    order: optional(queueOrder, "The order in which requests are served.", "fifo"),
  },
  shorthand: "bound",
});

/** Reports a `one-of` step that would give some requests two calls, or none without saying so. */
function checkShares(value: Extract<Step, { kind: "one-of" }>, path: string, context: ParseContext): void {
  const total = sumStatedShares(value);
  const hasRest = value.calls.some(({ share }) => share === undefined);
  if (total <= 1 + 1e-9 && (hasRest || total >= 1 - 1e-9)) return;
  const hint =
    total > 1 ? "Lower them to 100% in total." : "Remove one call's share to give it the rest, or add `skip`.";
  context.rejectAt(`${path}.calls`, `The shares add up to ${Number((100 * total).toPrecision(9))}%.`, hint);
}

function checkStep(value: Step, path: string, context: ParseContext): void {
  if (value.kind === "work" || value.kind === "call") return;
  if (value.kind === "one-of") return checkShares(value, path, context);
  const calls = value.kind === "parallel" ? value.calls.length : value.count;
  if (value.needed === undefined || value.needed <= calls) return;
  const message = `${value.needed} responses are needed, but there are only ${calls} calls.`;
  context.rejectAt(`${path}.needed`, message, `Use ${calls} or less.`);
}

const needed = optional(count(1, 100_000), "Number of responses needed to continue.", "all");

export const step = kinds<Step>({
  name: "a step",
  check: checkStep,
  variants: {
    work: {
      description: "Does local work.",
      fields: { time: required(distribution, "How long the work takes."), when },
      main: "time",
      example: "{ work: exponential 20 ms }",
    },
    call: {
      description: "Calls a service and waits for the response.",
      fields: { call: required(call, "A service name or a call."), when },
      main: "call",
      example: "{ call: database }",
    },
    parallel: {
      description: "Calls several services at once.",
      fields: { calls: required(listOf(call), "A list of service names or calls."), needed, when },
      main: "calls",
      example: "{ parallel: [stock, prices] }",
    },
    "one-of": {
      description: "Makes exactly one of several calls, as a proxy does. A retried request makes the same one.",
      fields: {
        calls: required(
          listOf(call),
          "A list of service names or calls. Calls without a `share` split the rest evenly.",
        ),
        skip: optional(fraction(), "Percentage of requests that make none of the calls.", "0%"),
        when,
      },
      main: "calls",
      example: "{ one-of: [stock, prices] }",
    },
    "fan-out": {
      description: "Makes the same call many times in parallel, such as to the shards of an index.",
      fields: {
        call: required(call, "A service name or a call."),
        count: required(count(1, 1_000_000), "Number of calls."),
        needed,
        when,
      },
      main: "call",
      example: "{ fan-out: index, count: 20 }",
    },
  },
});

export const shedding = kinds<Shedding>({
  name: "a load shedding policy",
  variants: {
    "queue-length": {
      description: "Rejects requests while the queue is long.",
      fields: { above: required(count(0, 100_000_000), "Queue length above which requests are rejected.") },
      main: "above",
      shortForms: ["queue-length above <above>"],
      example: "queue-length above 50",
    },
    deadline: {
      description: "Rejects requests that couldn't finish before their deadline.",
      fields: {},
      example: "deadline",
    },
    priority: {
      description: "Rejects the least important requests first.",
      fields: {
        thresholds: required(
          listOf(fraction()),
          "Requests of priority p are rejected when utilization exceeds entry p.",
        ),
      },
      main: "thresholds",
      shortForms: ["priority <thresholds>"],
      example: "priority 100%, 90%, 70%",
    },
  },
});

const autoscaling = object<Autoscaling>({
  name: "autoscaling",
  check({ min, max }, path, context) {
    if (max < min) context.rejectAt(`${path}.max`, "The maximum is below the minimum.", "Swap min and max.");
  },
  fields: {
    min: required(count(1, 100_000), "Minimum number of instances."),
    max: required(count(1, 100_000), "Maximum number of instances."),
    target: required(fraction("above 0"), "Target utilization."),
    metric: optional(keyword(["workers", "cpu"]), "The utilization to track.", "workers"),
    every: required(duration(1), "Time between scaling decisions."),
    startUp: required(duration(), "Time until a new instance is ready."),
    coolDown: required(duration(), "Minimum time between scale-ins."),
  },
});

const failure = object<NonNullable<Service["failure"]>>({
  name: "failure and repair",
  fields: {
    timeToFailure: required(distribution, "Time from a repair to the next failure of an instance."),
    timeToRepair: required(distribution, "Time from a failure to its repair."),
  },
});

const healthCheck = object<NonNullable<Service["healthCheck"]>>({
  name: "a health check",
  fields: {
    unhealthyAfter: required(duration(), "How long a failed instance keeps getting requests, which it refuses."),
    healthyAfter: optional(duration(), "How long a recovered or new instance waits for its first request.", "0 s"),
  },
  shorthand: "unhealthyAfter",
});

function checkShards({ shards, instances, autoscaling: scaling }: Service, path: string, context: ParseContext): void {
  if (shards === undefined) return;
  if (instances % shards !== 0) {
    context.rejectAt(
      `${path}.shards`,
      `The instances (${instances}) can't be split evenly into ${shards} shards.`,
      `Set instances to a multiple of ${shards}.`,
    );
  }
  if (scaling !== undefined) {
    context.rejectAt(
      `${path}.shards`,
      "A sharded service can't autoscale, because moving data isn't simulated.",
      "Remove `shards` or `autoscaling`.",
    );
  }
}

/** The maximum number of steps per service, limited by the size of the step's random stream ID. */
const maxSteps = 64;

function checkService(value: Service, path: string, context: ParseContext): void {
  checkShards(value, path, context);
  const steps = value.steps.length + Object.values(value.requests ?? {}).flat().length;
  if (steps === 0)
    context.rejectAt(`${path}.steps`, "The service has no steps.", "Add steps, or requests with their steps.");
  if (steps > maxSteps) {
    const message = `A service can have at most ${maxSteps} steps; got ${steps}.`;
    context.rejectAt(`${path}.steps`, message, "Combine work steps, or move some to a separate service.");
  }
  if (value.concurrency !== "processor-sharing") return;
  if (value.queue !== undefined) {
    const message = "With processor sharing, there's no queue.";
    context.rejectAt(`${path}.queue`, message, "Remove the queue, or set concurrency to a number.");
  }
  if (value.shedding?.kind === "priority") {
    const message = "With processor sharing, there's no server utilization.";
    context.rejectAt(
      `${path}.shedding`,
      message,
      "Use queue-length shedding, which counts the requests that share the processor.",
    );
  }
}

export const service = object<Service>({
  name: "a service",
  check: checkService,
  fields: {
    instances: required(count(1, 100_000), "Number of instances."),
    concurrency: required(
      orKeyword("processor-sharing", count(1, 1_000_000)),
      "Requests that one instance serves concurrently. With processor-sharing, all of them share one server.",
    ),
    queue: optional(queue, "The queue at each instance.", "unbounded FIFO"),
    steps: withDefault(
      listOf(step, 0),
      "The steps to serve a request, in order.",
      [],
      "none; each call names one of the `requests`",
    ),
    requests: optional(
      recordOf("steps", listOf(step)),
      "Additional request types, by name, each with its own steps. They share the instances and queues.",
      "one type",
    ),
    holdsServer: optional(boolean, "Whether a server is blocked during a call, like a thread.", "true"),
    dropsExpired: optional(
      boolean,
      "Whether queued requests are dropped once they're canceled or past their deadline.",
      "false",
    ),
    shedding: optional(shedding, "Which requests are rejected on arrival.", "none"),
    autoscaling: optional(autoscaling, "How the number of instances adapts to the load.", "fixed"),
    healthCheck: optional(
      healthCheck,
      "How long load balancers take to notice a change in an instance's health.",
      "no delay",
    ),
    shards: optional(
      count(1, 100_000),
      "Number of shards. The instances of a shard are replicas of each other.",
      "not sharded",
    ),
    database: optional(
      boolean,
      "Whether it's a database, so that the weak-spot search doesn't suggest more instances.",
      "inferred from the name",
    ),
    failure: optional(failure, "How instances fail and are repaired.", "never"),
    errorShare: optional(fraction(), "Percentage of requests that fail after being processed.", "0%"),
    zones: optional(listOf(referenceTo("zone")), "Zones to spread the instances across, round robin.", "all zones"),
    costPerHour: optional(number(0, 1_000_000_000), "Cost of one instance per hour, in any currency.", "none"),
  },
});
