import { call, scene, slow } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { leaseWithFencingBugs } from "./lease-with-fencing-bugs.ts";
import type { LeaseReply, LeaseRequest, LeaseState } from "./lease-with-fencing.ts";

/** The index of the server that stores the counter. */
const storage = 1;

export const leaseWithFencingLesson = defineLesson<LeaseState, LeaseRequest | LeaseReply>({
  system: "lease-with-fencing",
  intro:
    "One worker at a time holds the lock, for a limited time. Each lease has a fencing token, which stops a late worker.",
  legend:
    "Server 1 grants the lock, server 2 stores the counter, and 3 and 4 are workers. The color shows the fencing token.",
  // Server 3 increments twice while server 4 waits for the lock.
  scene: scene(
    { nodes: 4, shown: [0, 420] },
    call(10, "c1 increment n3"),
    call(70, "c1 increment n3"),
    call(90, "c2 increment n4"),
    slow([99, 120], "n3 > n2", 130),
  ),
  steps: [
    {
      at: 0,
      title: "A lock with a time limit",
      description:
        "Server 3 acquires the lock, reads the counter, and increments it. The lease is short, so nobody can hold the lock forever.",
    },
    {
      at: 62,
      title: "A delayed write",
      description:
        "Server 3 holds lease 2 and sends its result. The network delays the write while server 4 waits for the lock.",
    },
    {
      at: 150,
      title: "The lease expires",
      description:
        "The lease expires, and server 4 acquires the lock with a higher token. It increments the counter and stores 2.",
    },
    {
      at: 214,
      title: "Fenced off",
      description:
        "The delayed write arrives and would overwrite server 4's. The storage server has seen token 4, so it rejects token 2.",
    },
  ],
  mistakes: toLessonCards(leaseWithFencingBugs),
  notes({ run }) {
    const paid = run.history.filter(({ outcome }) => outcome === "ok").length;
    const { stored } = run.nodes[storage]!.state as LeaseState;
    return [
      { description: `${paid} paid`, node: storage },
      { description: `${stored.value} counted`, node: storage },
    ];
  },
  looks() {
    return {
      node({ loan: lease, stored, task }, node) {
        if (node === 0) {
          const isHeld = lease.holder !== null;
          return {
            tone: isHeld ? lease.token : 0,
            leads: isHeld,
            description: isHeld ? `held by ${lease.holder.slice(1)}, lease ${lease.token}` : "lock is free",
          };
        }
        if (node === storage)
          return {
            tone: stored.highest,
            description: stored.highest === 0 ? "storage" : `storage, lease ${stored.highest}`,
            items: [{ text: String(stored.value), tone: stored.writtenBy }],
          };
        if (task === null) return {};
        const labels = { acquire: "acquiring the lock", get: "reading", put: "writing" } as const;
        return { tone: task.token, waits: task.step === "acquire", description: labels[task.step] };
      },
      message(body) {
        if (body.type === "acquire") return { text: "lock?" };
        if (body.type === "acquire_ok") return { text: `lease ${body.token}`, tone: body.token };
        if (body.type === "held") return { text: "wait" };
        if (body.type === "get") return { text: "read", tone: body.token };
        if (body.type === "get_ok") return { text: String(body.value), item: true };
        if (body.type === "put") return { text: String(body.value), tone: body.token, item: true };
        return body.type === "refused" ? { text: "too late" } : undefined;
      },
      call: ({ outcome, output }) => ({
        asks: "add 1",
        told: outcome === "open" ? "no reply" : outcome === "fail" ? "rejected" : `now ${String(output)}`,
        marks: ["+1", outcome === "ok" ? String(output) : ""],
      }),
    };
  },
});
