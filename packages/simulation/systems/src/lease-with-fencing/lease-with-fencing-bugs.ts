import { call, copied, crash, cut, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import type { LeaseConfig, LeaseReply, LeaseRequest, LeaseState } from "./lease-with-fencing.ts";
import { correctSystem, advance } from "./lease-with-fencing.ts";

export const leaseWithFencingBugs: readonly KnownBug<LeaseState, LeaseRequest, LeaseReply, LeaseConfig>[] = [
  {
    id: "no-fencing",
    description: "The storage server accepts every write, so a late lease holder overwrites the next holder's work.",
    seen: "Kleppmann (2016) describes it in HBase, whose region servers kept writing after their leases expired",
    report: { description: "etcd’s locks, tested by Jepsen in 2020", url: "https://jepsen.io/analyses/etcd-3.4.3" },
    overrides: () => ({
      on: {
        get(state, message, ctx) {
          const { stored } = state;
          state.stored = { ...stored, highest: Math.max(message.body.token, stored.highest) };
          ctx.reply(message, { type: "get_ok", value: stored.value });
        },
        put(state, message, ctx) {
          const { token, value } = message.body;
          const { stored } = state;
          const highest = Math.max(token, stored.highest);
          if (token !== stored.writtenBy) state.stored = { value, writtenBy: token, highest };
          ctx.reply(message, { type: "put_ok" });
        },
      },
    }),
    shows: scene(
      { nodes: 4, seed: 6, calm: true, shown: [0, 140] },
      call(5, "c1 increment n3"),
      call(79.8, "c2 increment n4"),
      slow([22.7, 62.7], "n3 > n2", 77.8),
    ),
    card: {
      property: "linearizable",
      title: "No fencing check",
      impact: "Two customers pay, but only one payment is counted.",
      description:
        "Server 3's delayed write arrives after server 4's. The storage server accepts it, and one of the two increments is lost.",
    },
  },
  {
    id: "reads-bring-no-token",
    description:
      "The storage server only learns newer tokens from writes, so it accepts an old holder's write until the new holder's first write.",
    seen: "A common misreading of Kleppmann (2016), whose figure only shows writes.",
    overrides: ({ on }) => ({
      on: {
        get(state, message, ctx) {
          const { stored } = state;
          on.get(state, message, ctx);
          state.stored = stored;
        },
      },
    }),
    // The first holder's delayed write arrives between the next holder's read and write.
    shows: scene(
      { nodes: 4, seed: 7, shown: [0, 500] },
      call(5, "c1 increment n3"),
      call(68.9, "c2 increment n4"),
      slow([23.9, 63.9], "n3 > n2", 55.7),
      slow([69.5, 300], "n4 > n2", 8),
    ),
  },
  {
    id: "answers-before-the-write",
    description: "A worker acknowledges a request before the storage server has the write.",
    seen: "A common shortcut: assuming that the write will succeed because the lock is held.",
    overrides: ({ replies }) => ({
      replies: {
        read(state, response, taskNumber, ctx) {
          const wasReading = state.task?.step === "get";
          replies.read!(state, response, taskNumber, ctx);
          const { task } = state;
          if (wasReading && task?.step === "put") ctx.reply(task.request, { type: "increment_ok", value: task.value! });
        },
      },
    }),
    shows: scene(
      { nodes: 4, seed: 9913, shown: [136, 260] },
      call(142, "c1"),
      call(188, "c3"),
      cut([171, 219], "n1 n4 | n2 n3"),
    ),
    card: {
      property: "linearizable",
      title: "Acknowledged before it's stored",
      impact: "A worker is partitioned, and an acknowledged payment is lost.",
      description:
        "Server 4 returns 1 to its client before storing it, and then is partitioned. Server 3 reads 0 and also returns 1.",
    },
  },
  {
    id: "largest-token-not-durable",
    description:
      "After a crash, the storage server still has its value but has forgotten the highest token it has seen.",
    seen: "A common bug: the data is on disk, but the fencing token is only in memory.",
    report: { description: "Oxia, pull request 87", url: "https://github.com/oxia-db/oxia/pull/87" },
    overrides: () => ({
      start(state) {
        state.stored = { ...state.stored, highest: 0 };
      },
    }),
    shows: scene(
      { nodes: 4, seed: 37, calm: true, shown: [0, 260] },
      call(5, "c1 increment n3"),
      call(75.7, "c2 increment n4"),
      call(205.4, "c4 increment n4"),
      slow([22, 62], "n3 > n2", 82.2),
      crash([106.7, 107.2], "n2"),
    ),
    card: {
      property: "linearizable",
      title: "The token isn't durable",
      impact: "The storage server restarts, and a payment is lost.",
      description:
        "The storage server has seen lease 2 but forgets it when it restarts. It then accepts a delayed write from server 3, which still has lease 1.",
    },
  },
  {
    id: "writes-again-without-reading",
    description: "A worker whose lease expired gets a new one, then writes a result it computed under the old lease.",
    seen: "A common way to retry a write after a lease has expired.",
    overrides: ({ replies }) => ({
      replies: {
        acquired(state, response, taskNumber, ctx) {
          const { task } = state;
          const isNew = task?.step === "acquire" && taskNumber === state.tasks && response.body.type === "acquire_ok";
          if (!isNew || task.value === null) return replies.acquired!(state, response, taskNumber, ctx);
          task.token = response.body.token;
          task.step = "put";
          advance(state, task, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 4, calm: true, shown: [0, 140] },
      call(5, "c1 increment n3"),
      call(70, "c2 increment n4"),
      slow([24, 51], "n2 > n3", 39),
      slow([68, 70], "n3 > n1", 40),
    ),
    card: {
      property: "linearizable",
      title: "A new lease for an old result",
      impact: "A worker reacquires the lock, and a payment is lost.",
      description:
        "Server 3 has computed 1 when its lease expires. It reacquires the lock and writes 1 without checking what server 4 stored in the meantime.",
    },
  },
  {
    id: "one-token-for-two-tasks",
    description:
      "A worker gets the same token as for its previous task, so the storage server treats its new write as a duplicate.",
    seen: "The first version of this implementation, where a fuzzing campaign found it at seed 30.",
    overrides: ({ on }) => ({
      on: {
        acquire(state, message, ctx) {
          const { loan: lease } = state;
          const isHolder = lease.holder === message.src && ctx.monotonic() < lease.until;
          if (isHolder) ctx.reply(message, { type: "acquire_ok", token: lease.token });
          else on.acquire(state, message, ctx);
        },
      },
    }),
  },
  {
    id: "two-loans-for-one-asking",
    description:
      "A duplicate request creates a second lease. The worker only releases the first, so the lock stays held until the second expires.",
    seen: "A common bug: treating a retried lock request as a new one.",
    overrides: ({ on }) => ({
      on: {
        acquire(state, message, ctx) {
          const { loan: lease } = state;
          const isDuplicate = lease.holder === message.src && lease.number === message.body.number;
          if (isDuplicate) state.loan = { ...lease, number: lease.number - 1 };
          on.acquire(state, message, ctx);
        },
      },
    }),
  },
  {
    id: "takes-a-copy-of-what-it-refused",
    description: "A busy worker rejects a request without recording that, so a later duplicate is executed anyway.",
    seen: "An earlier version of this implementation, where a fuzzing campaign found it at seed 53.",
    overrides: ({ on }) => ({
      on: {
        increment(state, message, ctx) {
          if (state.task === null) on.increment(state, message, ctx);
          else ctx.reply(message, { type: "error", code: 11, text: "busy with another" });
        },
      },
    }),
    // The client was told that the worker is busy, but a duplicate of its request runs later.
    shows: scene(
      { nodes: 3, seed: 5, shown: [0, 600] },
      call(5, "c1 increment n3"),
      call(16.2, "c2 increment n3"),
      call(242.2, "c3 increment n3"),
      copied([0, 40], "c2 > n3", 115.1),
    ),
  },
  {
    id: "anybody-gives-it-back",
    description: "A late release ends another worker's lease.",
    seen: "Redis locks released with a plain DEL; the Redis documentation says to compare a random value first",
    overrides: () => ({
      on: {
        release(state) {
          state.loan = { ...state.loan, holder: null };
        },
      },
    }),
    // The first holder's delayed release hands the second holder's lock to a third.
    shows: scene(
      { nodes: 5, seed: 5, shown: [0, 400] },
      call(68, "c2 increment n4"),
      call(74.1, "c3 increment n5"),
      slow([60, 300], "n4 > n2", 37.9),
    ),
  },
  {
    id: "token-not-durable",
    description: "The lock service forgets its last token in a crash and issues it again.",
    seen: "A common bug: keeping the counter in memory; Kleppmann (2016) requires it to increase monotonically.",
    overrides: () => ({ durable: ["stored", "tasks", "taken"] }),
  },
];

export const leaseWithFencingSystem = withBugs(correctSystem, leaseWithFencingBugs);
