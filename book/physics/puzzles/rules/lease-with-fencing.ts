import { seconds } from "@fieldbook/kernel";
import { leaseWithFencingSystem } from "@fieldbook/lab";
import type { LeaseReply, LeaseRequest, LeaseState } from "@fieldbook/lab/internal";
import type { Call, Cast, Panel, PanelContext, Rules } from "../puzzle.ts";

const term = seconds(10);
const lanes: Readonly<Record<string, string>> = { n3: "Worker A", n2: "Storage", n4: "Worker B" };
/** The clients that make each worker's deposit and its retry. */
const clients: Readonly<Record<string, readonly string[]>> = { n3: ["c1", "c3"], n4: ["c2", "c4"] };
const failed = "Not confirmed";

const formatBalance = (deposits: number): string => `$${100 + 10 * deposits}`;
const read = ({ loan, stored, task }: LeaseState) => ({ loan, stored, task: task && { ...task } });

function describeWorker(task: LeaseState["task"], { node, now, mutant, getOutputs }: PanelContext): Panel {
  if (task === null) {
    if (clients[node]!.every((client) => getOutputs(client)[0] === undefined)) return { status: failed, tone: "retry" };
    return { status: "Finished", tone: "gone", fields: { Confirmed: [{ text: "+$10", tone: "ok" }] } };
  }
  if (task.step === "acquire") return { status: "Wants the lock", tone: "gone" };
  const fields = {
    Read: task.step === "put" ? formatBalance(task.value! - 1) : [],
    ...(mutant !== "no-fencing" && { Token: `${task.token}` }),
  };
  if (now >= task.until) return { status: "Lease expired", tone: "retry", fields };
  return { status: "Has the lock", tone: "ok", isInCharge: true, fields };
}

const cast: Cast<LeaseState, LeaseRequest | LeaseReply, ReturnType<typeof read>> = {
  // A waiting worker asks again just after the lease expires, and a holder never resends.
  system: leaseWithFencingSystem.with({ config: { term, retry: term + 50 } }),
  nodes: 4,
  lanes,
  aside: { node: "n1", name: "Lock service" },
  horizon: 5 * term,
  read,
  panel({ loan, stored, task }, context) {
    if (context.node in clients) return describeWorker(task, context);
    if (context.node === "n2") {
      const fields = context.mutant === "no-fencing" ? undefined : { "Highest token": `${stored.highest}` };
      return { status: formatBalance(stored.value), isLarge: true, fields };
    }
    if (loan.holder === null || context.now >= loan.until) return { status: "The lock is free", tone: "gone" };
    const timer = { label: "Expires", until: loan.until, length: term };
    return { status: `${lanes[loan.holder]} has it`, tone: "ok", timer };
  },
  note({ before, after, body, isFixed }) {
    if (before.task?.step === "acquire" && after.task?.step === "get") return ["gets the lock", "ok"];
    if (before.task && !after.task)
      return body?.type === "put_ok" ? ["confirms $10", "ok"] : ["confirms nothing", "retry"];
    if (body?.type !== "put") return undefined;
    if (after.stored.writtenBy !== body.token)
      return [`has seen token ${after.stored.highest}`, isFixed ? "fix" : "plain"];
    return after.stored.value > before.stored.value ? undefined : [`stores ${formatBalance(body.value)} again`, "bad"];
  },
  label(body, mutant) {
    if (body.type === "get") return mutant === undefined ? `Read, token ${body.token}` : "Read";
    if (body.type === "get_ok") return formatBalance(body.value);
    if (body.type === "put")
      return `Write ${formatBalance(body.value)}${mutant === "no-fencing" ? "" : `, token ${body.token}`}`;
    if (body.type === "put_ok") return "OK";
    return body.type === "refused" ? "Rejected" : undefined;
  },
  holds: ({ type }) => type === "get" || type === "put",
};

const deposit = (client: number, node: number): Call => ({
  client,
  node,
  f: "increment",
  input: null,
  body: { type: "increment" },
});

/** Only a rejected write is retried, because one that timed out could still land. */
const retry = (client: number, node: number): Call => ({
  ...deposit(client, node),
  when: ({ status }, received) => status === failed && received === "Rejected",
});

const shared = {
  cast,
  calls: [deposit(0, 2), deposit(1, 3), retry(2, 2), retry(3, 3)],
  faults: ["pause.n3", "pause.n4"],
  property: "linearizable",
};

export const lostDeposit: Rules = {
  ...shared,
  broken: { mutant: "no-fencing" },
  solution: ["deliver.n3.n2.get.1", "wait", "deliver.n4.n2.get.1", "deliver.n4.n2.put.1", "deliver.n3.n2.put.1"],
};

export const halfAFence: Rules = {
  ...shared,
  broken: { mutant: "reads-bring-no-token" },
  solution: ["deliver.n3.n2.get.1", "wait", "deliver.n4.n2.get.1", "deliver.n3.n2.put.1", "deliver.n4.n2.put.1"],
};
