import type { AnyNode } from "@fieldbook/engine";
import type { Handlers } from "../exercise.ts";

/** A server's replica of the log. */
export interface Replica {
  /** The records, each with the leader epoch in which it was written. */
  readonly log: { readonly leaderEpoch: number }[];
  /** The number of records that this server knows are committed. */
  readonly highWatermark: number;
}

interface Server {
  readonly role: string;
  readonly known: ReadonlyMap<number, { readonly leader: string; readonly epoch: number }>;
  readonly replicas: ReadonlyMap<number, Replica>;
  /** The latest epoch whose history this server has received, keyed by partition. */
  readonly followed: Map<number, number>;
}

interface EpochHistory {
  readonly type: string;
  readonly partition: number;
  readonly epoch: number;
  readonly epochs: readonly number[];
}

type Context = Parameters<AnyNode["on"][string]>[2];

/** Requests the epoch history from each new leader. An empty replica has nothing to truncate. */
function requestHistory({ role, known: leaderships, replicas, followed: syncedEpochs }: Server, ctx: Context): void {
  if (role !== "broker") return;
  for (const [partition, { leader, epoch }] of leaderships) {
    if (leader === ctx.self || syncedEpochs.get(partition) === epoch) continue;
    if (replicas.get(partition)!.log.length === 0) syncedEpochs.set(partition, epoch);
    else ctx.call(leader, { type: "history", partition, epoch } as { readonly type: string }, "followed", partition);
  }
}

/** Truncates the replica with the reader's code and resumes fetching from there. */
function truncateAndFetch(
  state: Server,
  { partition, epoch, epochs }: EpochHistory,
  readerHandlers: Handlers,
  ctx: Context,
): void {
  const { known: leaderships, replicas, followed: syncedEpochs } = state;
  const leadership = leaderships.get(partition);
  if (leadership?.epoch !== epoch || syncedEpochs.get(partition) === epoch) return;
  const replica = replicas.get(partition)!;
  const { length } = replica.log;
  // Another leader's history may have emptied the log since this request was sent.
  if (length > 0) readerHandlers["follow"]!(replica, epochs, ctx);
  replica.log.length = Math.min(replica.log.length, length);
  syncedEpochs.set(partition, epoch);
  const lastEpoch = replica.log.at(-1)?.leaderEpoch ?? 0;
  const fetch = { type: "fetch", partition, epoch, offset: replica.log.length, lastEpoch };
  ctx.call(leadership.leader, fetch, "fetched", partition);
}

/** Makes a follower request a new leader's epoch history before fetching from it, as in KIP-101. */
export function withEpochHistory(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const { fetched, ...replies } = base.replies!;
  const withHistoryRequest =
    (name: string): NonNullable<AnyNode["replies"]>[string] =>
    (state, response, data, ctx) => {
      replies[name]!(state, response, data, ctx);
      requestHistory(state as Server, ctx);
    };
  return {
    ...base,
    init: (...args) => ({ ...base.init(...args), followed: new Map() }),
    on: {
      ...base.on,
      history(rawState, message, ctx) {
        const { role, known: leaderships, replicas } = rawState as Server;
        const { partition, epoch } = message.body as unknown as EpochHistory;
        const leadership = role === "broker" ? leaderships.get(partition) : undefined;
        if (leadership?.leader !== ctx.self || leadership.epoch !== epoch) return;
        const epochs = replicas.get(partition)!.log.map(({ leaderEpoch }) => leaderEpoch);
        const response = { type: "history_ok", partition, epoch, epochs };
        ctx.reply(message, response);
      },
    },
    replies: {
      ...replies,
      heard: withHistoryRequest("heard"),
      altered: withHistoryRequest("altered"),
      followed: (state, { body }, _partition, ctx) => {
        if (body.type === "history_ok")
          truncateAndFetch(state as Server, body as unknown as EpochHistory, readerHandlers, ctx);
      },
      fetched(rawState, response, data, ctx) {
        const { known: leaderships, followed: syncedEpochs } = rawState as Server;
        const { type, partition } = response.body as unknown as EpochHistory;
        if (syncedEpochs.get(partition) !== leaderships.get(partition)?.epoch) return;
        // The logs still diverge, so request the history again.
        if (type === "diverging") syncedEpochs.delete(partition);
        else fetched!(rawState, response, data, ctx);
      },
    },
  };
}
