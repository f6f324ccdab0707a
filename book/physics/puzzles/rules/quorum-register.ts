import { milliseconds } from "@fieldbook/kernel";
import { quorumRegisterSystem } from "@fieldbook/lab";
import type { QuorumReply, QuorumRequest, QuorumState } from "@fieldbook/lab/internal";
import type { Call, Cast, Rules } from "../puzzle.ts";

const read = ({ value, coordinations }: QuorumState) => {
  const [operation] = coordinations.values();
  return { value, operation: operation && { ...operation } };
};

const labels: Readonly<Record<string, string>> = { read: "Read", query: "Your value?", store_ok: "Stored" };
const formatOutput = (output: unknown) => (typeof output === "number" ? `${output}` : []);

const cast: Cast<QuorumState, QuorumRequest | QuorumReply, ReturnType<typeof read>> = {
  system: quorumRegisterSystem,
  nodes: 3,
  lanes: { n1: "Replica 1", n2: "Replica 2", n3: "Replica 3", c1: "Client" },
  horizon: milliseconds(1),
  read,
  panel: ({ value, operation }) => ({
    status: `${value}`,
    tone: value === 44 ? "ok" : "plain",
    isLarge: true,
    fields: operation && { [operation.phase === "query" ? "Read" : "Write"]: `${operation.answers} of 2` },
  }),
  clientPanel: ([first, second]) => ({
    ...(second === undefined ? { status: "Reading…", tone: "retry" } : { status: "Done" }),
    fields: { First: formatOutput(first), Second: formatOutput(second) },
  }),
  note({ before, after, node }) {
    if (after.value !== before.value) return [`stores ${after.value}`, "ok"];
    if (node === "n1") return before.operation && !after.operation ? ["completes the write", "ok"] : undefined;
    const isRepairing = before.operation?.phase === "query" && after.operation?.phase === "store";
    return isRepairing ? [`writes ${after.operation?.value} back first`, "fix"] : undefined;
  },
  label(body) {
    if (body.type === "store") return `Store ${body.value}`;
    if (body.type === "query_ok") return `I have ${body.value}`;
    return body.type === "read_ok" ? `It’s ${body.value}` : labels[body.type];
  },
  // The puzzle starts after the writer's own query, which only picks a version number.
  holds: ({ type }, from) => type === "read" || type === "store" || (type === "query" && from !== "n1"),
};

const write = (value: number): Call => ({
  client: 1,
  f: "write",
  input: value,
  node: 0,
  body: { type: "write", value },
});
const readFrom = (node: number): Call => ({ f: "read", input: null, node, body: { type: "read" } });

export const newThenOld: Rules = {
  cast,
  from: milliseconds(1),
  calls: [{ ...write(36), at: 1 }, write(44), readFrom(1), readFrom(2)],
  faults: [],
  property: "linearizable",
  broken: { mutant: "no-read-repair" },
  solution: ["deliver.c1.n2.read.1", "deliver.n2.n1.query.1", "deliver.c1.n3.read.1", "deliver.n3.n2.query.1"],
};
