import { call, copied, crash, cut, scene } from "@fieldbook/engine";
import type { Context } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, primaryBackup } from "./primary-backup.ts";
import type {
  PrimaryBackupConfig,
  PrimaryBackupReply,
  PrimaryBackupRequest,
  PrimaryBackupState,
} from "./primary-backup.ts";

/** Continues as if the backup had acknowledged the in-flight operation. */
function skipBackup(state: PrimaryBackupState, ctx: Context<PrimaryBackupRequest, PrimaryBackupReply>): void {
  const ack = { src: "", dest: ctx.self, body: { type: "forward_ok" } } as const;
  while (state.isFirstUnderWay) primaryBackup.replies!["forwarded"]!(state, ack, state.step, ctx);
}

export const primaryBackupBugs: readonly KnownBug<
  PrimaryBackupState,
  PrimaryBackupRequest,
  PrimaryBackupReply,
  PrimaryBackupConfig
>[] = [
  {
    id: "answers-before-the-backup",
    description: "The primary replies first and updates its backup afterward.",
    seen: "Asynchronous replication mistaken for synchronous, a common database setting.",
    report: { description: "Redis, tested by Jepsen in 2013", url: "https://aphyr.com/posts/283-jepsen-redis" },
    overrides: ({ on }) => ({
      on: {
        write(state, message, ctx) {
          on.write(state, message, ctx);
          skipBackup(state, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [165, 390] },
      call(120, "c1 write n2"),
      call(180, "c1 write n2"),
      call(330, "c2 read n3"),
      cut([170, 500], "n2 | n1 n3 n4"),
    ),
    card: {
      property: "linearizable",
      title: "Acknowledge first, replicate later",
      impact: "The primary is partitioned, and your write is gone.",
      description:
        "Server 2 acknowledges B before its backup has it, and is partitioned just then. The backup takes over with A.",
    },
  },
  {
    id: "goes-on-alone",
    description:
      "If the backup doesn't reply in time, the primary continues without it. Writes acknowledged after that are lost if the primary fails.",
    seen: "MySQL's semisynchronous replication, which reverts to asynchronous after rpl_semi_sync_source_timeout",
    report: {
      description: "MySQL's semisynchronous replication, after its timeout",
      url: "https://docs.oracle.com/cd/E17952_01/mysql-9.4-en/replication-semisync-interface.html",
    },
    overrides: ({ timers }) => ({
      timers: {
        again(state, step, ctx) {
          if (step === state.step && state.isFirstUnderWay) skipBackup(state, ctx);
          else timers.again!(state, step, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [165, 390] },
      call(120, "c1 write n2"),
      call(180, "c1 write n2"),
      call(330, "c2 read n3"),
      cut([170, 500], "n2 | n1 n3 n4"),
    ),
    card: {
      property: "linearizable",
      title: "The primary continues alone",
      impact: "The primary continues without its backup, and your write is gone with it.",
      description:
        "Server 2 is partitioned from its backup but still acknowledges B. Server 3 takes over without ever receiving B.",
    },
  },
  {
    id: "reads-without-the-backup",
    description:
      "A primary serves reads without contacting its backup, so a primary that doesn't know it was replaced returns stale values.",
    seen: "A common optimization: assuming that the primary always has the latest value.",
    report: {
      description: "MongoDB, tested by Jepsen in 2015",
      url: "https://aphyr.com/posts/322-jepsen-mongodb-stale-reads",
    },
    overrides: ({ on }) => ({
      on: {
        read(state, message, ctx) {
          const { view, data } = state;
          if (view.primary !== ctx.self || view.number !== data.view) on.read(state, message, ctx);
          else ctx.reply(message, { type: "read_ok", value: data.value });
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [165, 430] },
      call(120, "c1 write n2"),
      call(310, "c1 write n3"),
      call(380, "c2 read n2"),
      cut([170, 500], "n2 | n1 n3 n4"),
    ),
    card: {
      property: "linearizable",
      title: "The old primary serves local reads",
      impact: "You get a stale read after a newer write was acknowledged.",
      description:
        "Server 3 has taken over and acknowledged B. Server 2 is partitioned, still thinks it's primary, and returns A.",
    },
  },
  {
    id: "backup-takes-from-anyone",
    description: "A backup accepts updates from the primary of another view.",
    seen: "A common omission: messages carry no view number.",
    overrides: () => ({
      on: {
        forward(state, message, ctx) {
          const { count, value } = message.body;
          if (count > state.data.count) state.data = { ...state.data, count, value };
          ctx.reply(message, { type: "forward_ok" });
        },
      },
    }),
    // The old primary is partitioned from the view service, and the new primary still accepts its updates.
    shows: scene(
      { nodes: 3, seed: 1, shown: [0, 900] },
      call(215.8, "c2 write n3"),
      call(419.8, "c5 read n2"),
      cut([111.7, 900], "n1 | n2"),
    ),
  },
  {
    id: "confirms-before-the-transfer",
    description:
      "A primary acknowledges a view before the state transfer to its backup is done, so the backup may be promoted without the state.",
    seen: "A common misreading: a server is treated as a backup as soon as the view names it.",
    report: { description: "Redis, pull request 15680", url: "https://github.com/redis/redis/pull/15680" },
    overrides: () => ({
      timers: {
        ping(state, _data, ctx) {
          ctx.send(ctx.nodes[0]!, { type: "ping", ready: state.view.number });
          ctx.timer("ping", state.config.ping);
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [110, 510] },
      call(120, "c1 write n2"),
      call(480, "c2 read n4"),
      crash([160, 900], "n3"),
      cut([160, 900], "n2 | n4"),
      crash([320, 900], "n2"),
    ),
    card: {
      property: "linearizable",
      title: "An empty backup is promoted",
      impact: "Two servers fail one after the other, and your write is gone.",
      description:
        "Server 4 is the new backup and is still waiting for its state transfer. The primary crashes, and server 4 takes over with no data.",
    },
  },
  {
    id: "service-does-not-wait",
    description: "The view service moves to the next view before the primary has acknowledged the current one.",
    seen: "A common omission: the service reacts only to missing pings.",
    overrides: ({ timers }) => ({
      timers: {
        watch(state, data, ctx) {
          state.service = { ...state.service, confirmed: true };
          timers.watch!(state, data, ctx);
        },
      },
    }),
  },
  {
    id: "dead-primary-as-backup",
    description:
      "If the primary dies, it swaps roles with the backup even though another server is available, so no updates are accepted until it returns.",
    seen: "A common bug: a failover that only swaps two roles.",
    overrides: ({ on }) => ({
      on: {
        ping(state, message, ctx) {
          const { view } = state.service;
          on.ping(state, message, ctx);
          const next = state.service.view;
          if (next.primary === view.primary || next.primary !== view.backup) return;
          state.service = { view: { ...next, backup: view.primary }, confirmed: false };
        },
      },
    }),
    // Both servers are in the new view, so the live one waits for the dead one.
    shows: scene(
      { nodes: 4, seed: 40, settles: 5000, shown: [0, 600] },
      call(292.3, "c2 write n4"),
      crash([132.3, 5001], "n2"),
    ),
  },
  {
    id: "copies-are-carried-out",
    description: "If the network duplicates a request, it's executed twice.",
    seen: "A common bug: assuming that every request arrives exactly once.",
    overrides: ({ on }) => ({
      on: {
        write(state, message, ctx) {
          state.seen.delete(message.src);
          on.write(state, message, ctx);
        },
      },
    }),
    // A duplicate of the first write arrives after the second and overwrites it.
    shows: scene(
      { nodes: 3, seed: 1, calm: true, shown: [0, 400] },
      call(100, "c1 write n2"),
      call(140, "c2 write n2"),
      call(240, "c3 read n2"),
      copied([99, 101], "c1 > n2", 100),
    ),
  },
  {
    id: "data-not-durable",
    description: "A server loses its data in a crash but keeps its role in the view.",
    seen: "A common bug: the view is on disk, but the data isn't.",
    report: { description: "Valkey, issue 579", url: "https://github.com/valkey-io/valkey/issues/579" },
    overrides: () => ({ durable: ["service", "view", "seen"] }),
    shows: scene(
      { nodes: 4, shown: [110, 240] },
      call(120, "c1 write n2"),
      call(200, "c2 read n2"),
      crash([160, 175], "n2"),
    ),
    card: {
      property: "linearizable",
      title: "Stored in memory only",
      impact: "One server restarts, and your write is gone.",
      description:
        "Server 2 has A only in memory, and restarts before anyone notices. It's still primary, but it has no data.",
    },
  },
  {
    id: "forwarded-forgotten",
    description:
      "After a crash, a primary forgets what it forwarded and reuses the sequence number for another update. Its backup keeps the first update.",
    seen: "A common bug: assuming that pending operations end with the client's connection.",
    overrides: ({ start }) => ({
      start(state, ctx) {
        state.data = { ...state.data, forwarded: null };
        start(state, ctx);
      },
    }),
    // The primary restarts and reuses a sequence number, so the backup treats the new update as a duplicate.
    shows: scene(
      { nodes: 3, seed: 7141, shown: [0, 1061] },
      call(311.2, "c2 read n2"),
      call(400, "c3 write n2"),
      call(1055.3, "c2 read n3"),
      crash([324.5, 330.1], "n2"),
      cut([663.1, 1123.9], "n1 n3 | n2"),
    ),
  },
  {
    id: "requests-forgotten",
    description:
      "After a crash, a server forgets which requests it executed, so a late duplicate overwrites newer writes.",
    seen: "A common bug; Lee et al., RIFL (SOSP 2015), make deduplication records as durable as the data.",
    overrides: () => ({ durable: ["service", "view", "data"] }),
    // The primary forgets its completed requests in a crash, and executes a duplicate again.
    shows: scene(
      { nodes: 3, seed: 3, shown: [0, 900] },
      call(85.5, "c1 write n2"),
      call(128.2, "c2 write n2"),
      call(274.9, "c5 read n2"),
      call(381.6, "c7 read n3"),
      copied([83.5, 87.5], "c1 > n2", 172.7),
      crash([139.4, 139.9], "n2"),
    ),
  },
];

export const primaryBackupSystem = withBugs(correctSystem, primaryBackupBugs);
