import { valueKey } from "@fieldbook/check";
import type { Value, ValueKey } from "@fieldbook/check";
import type { Property, TimedOperation } from "@fieldbook/engine";
import { nodeOf } from "../workload.ts";
import type { TestSettings, Workload } from "../workload.ts";
import { list, readAnswer, quoteValue, withSchemaCheck } from "./responses.ts";
import { checkAllNodesRead, collectFinalReads, read } from "./final-reads.ts";
import { computeStableLatencies } from "./stable-latencies.ts";

/** A workload whose clients add elements and read all of them. */
interface GrowOnlySet {
  readonly name: string;
  readonly description: string;
  /** The operation that adds an element, and the request field that holds the element. */
  readonly add: string;
  readonly element: string;
  /** The response field that holds a read's result. */
  readonly elements: string;
}

const growOnlySet = ({ name, description, add, element, elements }: GrowOnlySet): Workload => ({
  name,
  description,
  call({ clients }, { client, k }, draws) {
    if (draws.below(2, 0) === 0) return read;
    // Unique, and small enough to read in a report.
    const value = k * clients + client;
    return { f: add, input: value, body: { type: add, [element]: value } };
  },
  lastCall: () => read,
  complete: ({ f }, reply) =>
    f === add ? readAnswer(reply, `${add}_ok`) : readAnswer(reply, "read_ok", elements, list),
  spread: (history) => computeStableLatencies(history, add),
  properties: (settings) =>
    withSchemaCheck(settings, [noUnexpectedValues(add, element, settings), reachesAll(add, element, settings)]),
});

export const broadcast: Workload = {
  ...growOnlySet({
    name: "broadcast",
    description: "clients broadcast messages, and every node eventually receives all of them",
    add: "broadcast",
    element: "message",
    elements: "messages",
  }),
  setup: ({ topology }) => ({ type: "topology", topology }),
  completeSetup: (reply) => readAnswer(reply, "topology_ok"),
};

export const gSet = growOnlySet({
  name: "g-set",
  description: "clients add elements to a set, and every node eventually has all of them",
  add: "add",
  element: "element",
  elements: "value",
});

const toElements = (output: Value | undefined): readonly Value[] =>
  Array.isArray(output) ? (output as readonly Value[]) : [];

/** The result of each successful read, with its index in the history. */
const collectReads = (
  history: readonly TimedOperation[],
): { readonly at: number; readonly elements: readonly Value[] }[] =>
  history.flatMap(({ f, outcome, output }, index) =>
    f === read.f && outcome === "ok" ? [{ at: index, elements: toElements(output) }] : [],
  );

const noUnexpectedValues = (add: string, element: string, settings: TestSettings): Property<unknown> => ({
  id: "nothing-invented",
  description: "Reads only return values that a client sent.",
  judge({ history }) {
    const sent = new Set(history.filter(({ f }) => f === add).map(({ input }) => valueKey(input)));
    for (const { at, elements } of collectReads(history)) {
      const unexpected = elements.find((value) => !sent.has(valueKey(value)));
      if (unexpected === undefined) continue;
      const message = `${nodeOf(settings, history[at]!.client)} returned ${element} ${quoteValue(unexpected)}, which no client sent.`;
      return { verdict: "violated", message, operations: [at] };
    }
    return { verdict: "holds", message: "Reads only returned values that were sent." };
  },
});

/** Even an unacknowledged element must reach every node once any read has returned it. */
const reachesAll = (add: string, element: string, settings: TestSettings): Property<unknown> => ({
  id: "reaches-all",
  description: `Ten seconds after the last fault, every node has each ${element} that was acknowledged or read.`,
  judge({ history }) {
    const firstRead = new Map<ValueKey, number>();
    for (const { at, elements } of collectReads(history)) {
      for (const value of elements) if (!firstRead.has(valueKey(value))) firstRead.set(valueKey(value), at);
    }
    const required = history.flatMap(({ f, outcome, input }, sent) => {
      if (f !== add || outcome === "fail") return [];
      const since = outcome === "ok" ? sent : firstRead.get(valueKey(input));
      return since === undefined ? [] : [{ input, operations: [sent, since] }];
    });
    const reads = collectFinalReads(settings, history);
    for (const { node, at, output } of reads) {
      const present = new Set(toElements(output).map(valueKey));
      const missing = required.filter(({ input }) => !present.has(valueKey(input)));
      const first = missing[0];
      if (first === undefined) continue;
      const others = missing.length === 1 ? "" : ` It's missing ${missing.length} in total.`;
      const message = `${node} never received ${element} ${String(first.input)}.${others}`;
      const operations = [...new Set([...first.operations, at])].toSorted((a, b) => a - b);
      return { verdict: "violated", message, operations };
    }
    return checkAllNodesRead(settings, reads, `All ${required.length} reached every node.`);
  },
});
