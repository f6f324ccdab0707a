import { decimal, flag, integer } from "../parameters.ts";
import type { NumberParameter } from "../parameters.ts";

type Overrides = Pick<NumberParameter, "default"> & Partial<Pick<NumberParameter, "min" | "max">>;
type Range = Pick<NumberParameter, "min" | "max"> & Partial<Pick<NumberParameter, "unit" | "step">>;

const knob =
  (make: typeof integer, label: string, range: Range, help: string) =>
  (overrides: Overrides): NumberParameter =>
    make(label, { ...range, ...overrides }, help);

/** Parameters shared by the register experiments. Each experiment sets its own defaults. */
export const knobs = {
  nodes: knob(integer, "nodes", { min: 1, max: 7 }, "Number of nodes that replicate the register."),
  clients: knob(integer, "clients", { min: 1, max: 6 }, "Number of clients. Each runs one operation at a time."),
  operations: knob(
    integer,
    "operations per client",
    { min: 1, max: 30 },
    "Number of operations that each client runs.",
  ),
  writes: knob(
    integer,
    "write percentage",
    { unit: "%", min: 0, max: 100, step: 5 },
    "Percentage of operations that are writes; the others are reads.",
  ),
  think: knob(
    integer,
    "maximum think time",
    { unit: "ms", min: 0, max: 1_000, step: 5 },
    "A client waits up to this long before its next operation.",
  ),
  latencyMin: knob(
    integer,
    "minimum latency",
    { unit: "ms", min: 0, max: 200 },
    "No message arrives sooner than this.",
  ),
  latencyMean: knob(
    integer,
    "mean latency",
    { unit: "ms", min: 0, max: 500 },
    "Mean of an exponential distribution that starts at the minimum latency.",
  ),
  ordered: flag(
    "ordered links",
    false,
    "Messages from one node to another arrive in the order they were sent, as over a single TCP connection.",
  ),
  clientLatency: knob(
    integer,
    "client latency",
    { unit: "ms", min: 0, max: 200 },
    "Every message between a client and a node takes this long.",
  ),
  timeout: knob(
    integer,
    "client timeout",
    { unit: "ms", min: 10, max: 10_000, step: 10 },
    "How long a client waits for a response. The operation's outcome is then unknown.",
  ),
  loss: knob(
    decimal,
    "message loss",
    { unit: "%", min: 0, max: 100, step: 0.5 },
    "Percentage of messages that never arrive.",
  ),
  duplicates: knob(
    decimal,
    "message duplication",
    { unit: "%", min: 0, max: 100, step: 0.5 },
    "Percentage of messages that arrive twice.",
  ),
  reordered: knob(
    decimal,
    "message reordering",
    { unit: "%", min: 0, max: 100, step: 1 },
    "Percentage of messages that are delayed so that later ones overtake them.",
  ),
  heldBack: knob(
    integer,
    "reordering delay",
    { unit: "ms", min: 0, max: 1_000, step: 5 },
    "A reordered message arrives up to this much later.",
  ),
  partitions: knob(
    integer,
    "partitions",
    { min: 0, max: 10 },
    "Number of network partitions per run. 30% of them are one-way.",
  ),
  crashes: knob(
    integer,
    "crashes",
    { min: 0, max: 10 },
    "Number of crashes per run. A node restarts with what it had on disk.",
  ),
  clockOffset: knob(
    integer,
    "maximum clock skew",
    { unit: "ms", min: 0, max: 5_000, step: 5 },
    "Each node's clock is ahead or behind by up to this much.",
  ),
};
