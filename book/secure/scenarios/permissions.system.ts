/** A permissions service (n1), and servers that check each refund against it or against a copy of its data. */
import type { Body, Context, Message } from "@fieldbook/lab";
import { defineNode, defineSystem, milliseconds, seconds } from "@fieldbook/lab";

interface Config {
  /** How old a server's copy may be when it's used, in µs. With 0, every check goes to the permissions service. */
  readonly maxAge: number;
}

type Requests = Body & ({ readonly type: "refund" | "revoke"; readonly user: string } | { readonly type: "fetch" });
type Replies = Body &
  (
    | { readonly type: "refund_ok"; readonly approved: boolean }
    | { readonly type: "revoke_ok" }
    | { readonly type: "fetch_ok"; readonly revoked: readonly string[] }
  );

interface State {
  readonly config: Config;
  /** The users who have lost their permission. The list only grows, so its length is also its version. */
  revoked: readonly string[];
  /** When this server sent the latest poll that got a response. */
  confirmedAt: number;
  /** Refunds that are waiting for the permissions service, by check number. */
  readonly waiting: Map<number, { readonly message: Message; readonly user: string }>;
  checks: number;
}

const primary = "n1";
const pollInterval = seconds(1);
const checkTimeout = milliseconds(300);

function updateCopy(state: State, revoked: readonly string[]): void {
  if (revoked.length > state.revoked.length) state.revoked = revoked;
}

function decide(state: State, message: Message, user: string, ctx: Context<Requests, Replies>): void {
  ctx.reply(message, { type: "refund_ok", approved: !state.revoked.includes(user) });
}

const server = defineNode<State, Requests, Replies, Config>({
  name: "permissions",
  durable: [],
  init: (config) => ({ config, revoked: [], confirmedAt: 0, waiting: new Map(), checks: 0 }),
  start({ config }, ctx) {
    if (ctx.self !== primary && config.maxAge > 0) ctx.timer("poll", ctx.random(pollInterval, "phase"));
  },
  on: {
    revoke(state, message, ctx) {
      state.revoked = [...state.revoked, message.body.user];
      ctx.reply(message, { type: "revoke_ok" });
    },
    fetch: ({ revoked }, message, ctx) => ctx.reply(message, { type: "fetch_ok", revoked }),
    refund(state, message, ctx) {
      const { user } = message.body;
      if (ctx.monotonic() - state.confirmedAt < state.config.maxAge) return decide(state, message, user, ctx);
      state.checks += 1;
      state.waiting.set(state.checks, { message, user });
      ctx.call(primary, { type: "fetch" }, "checked", state.checks);
      ctx.timer("giveUp", checkTimeout, state.checks);
    },
  },
  replies: {
    polled(state, { body }, sentAt) {
      if (body.type !== "fetch_ok") return;
      updateCopy(state, body.revoked);
      // Counting from the response would make a delayed one look fresh.
      state.confirmedAt = Math.max(state.confirmedAt, sentAt);
    },
    checked(state, { body }, check, ctx) {
      const refund = state.waiting.get(check);
      if (body.type !== "fetch_ok" || refund === undefined) return;
      state.waiting.delete(check);
      updateCopy(state, body.revoked);
      decide(state, refund.message, refund.user, ctx);
    },
  },
  timers: {
    poll(_state, _data, ctx) {
      ctx.call(primary, { type: "fetch" }, "polled", ctx.monotonic());
      ctx.timer("poll", pollInterval);
    },
    giveUp(state, check, ctx) {
      const refund = state.waiting.get(check);
      if (refund === undefined) return;
      state.waiting.delete(check);
      ctx.reply(refund.message, { type: "error", code: 11, text: "can't check the permission" });
    },
  },
});

export const permissions = defineSystem<State, Requests, Replies, Config>({
  id: "permissions",
  title: "Permissions and their copies",
  description: "Servers check each refund against a permissions service, or against a copy that they poll for.",
  leavesOut: "Permissions are never granted again, and no server crashes.",
  source: "none",
  node: server,
  config: { maxAge: 0 },
  nodes: { default: 3, min: 3, max: 3, description: "n1 is the permissions service." },
  clients: 2,
  operations: 10,
  // Dana is client 0. Her manager, client 1, removes her once.
  workload: ({ clients, operations }) => ({
    clients,
    timeout: milliseconds(450),
    next(client, k, draws) {
      if (k >= (client === 0 ? operations : 1)) return undefined;
      const type = client === 0 ? "refund" : "revoke";
      const node = client === 0 ? 1 + draws.below(2, 0) : 0;
      return { f: type, input: "Dana", body: { type, user: "Dana" }, node, think: draws.below(milliseconds(100), 1) };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "refund_ok" && reply.approved }),
  }),
  survives: ["loss", "delay", "reordering", "partition"],
  properties: [
    {
      id: "revoked-in-time",
      description: "No refund is approved if it was requested more than the maximum age after its user was removed.",
      judge({ history, nodes }) {
        const revocation = history.find(({ f, outcome }) => f === "revoke" && outcome === "ok");
        const deadline = (revocation?.returnedAt ?? Infinity) + nodes[0]!.state.config.maxAge;
        const late = history.findIndex(
          ({ input, output, calledAt }) => input === revocation?.input && output === true && calledAt > deadline,
        );
        if (late < 0) return { verdict: "holds", message: "The revocation took effect in time." };
        return { verdict: "violated", message: "A refund was approved after the deadline.", operations: [late] };
      },
    },
  ],
  mutants: [],
});
