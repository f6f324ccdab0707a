/**
 * A fully replicated last-writer-wins register. Writes are ordered by wall-clock time, and nodes periodically
 * exchange their values.
 *
 * Demers et al., "Epidemic Algorithms for Replicated Database Maintenance" (PODC 1987): writes spread by direct mail
 * (section 1.2), and anti-entropy repairs lost ones (section 1.3). Last writer wins is the Thomas write rule, from "A
 * Majority Consensus Approach to Concurrency Control" (ACM TODS 4(2), 1979).
 */
import { defineNode, defineSystem } from "@fieldbook/engine";
import type { Body, Context } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { causal, convergent } from "./consistency.ts";
import { localRegister } from "./local-register.ts";
import type { RegisterReply, RegisterRequest } from "./register-clients.ts";
import { isNewer } from "./version.ts";
import type { Version } from "./version.ts";

export interface GossipConfig {
  /** Whether nodes run anti-entropy with a random peer every `interval` µs. */
  readonly antiEntropy: boolean;
  readonly interval: number;
}

interface VersionedValue {
  /** The counter is the writer's wall-clock time in µs, which may be wrong. */
  readonly version: Version;
  readonly value: number | null;
}

type Requests =
  | RegisterRequest
  | (Body & { readonly type: "mail"; readonly copy: VersionedValue })
  | (Body & { readonly type: "compare"; readonly copy: VersionedValue });
type Replies = RegisterReply | (Body & { readonly type: "compared"; readonly copy: VersionedValue });

interface State {
  readonly config: GossipConfig;
  copy: VersionedValue;
  /** The last timestamp this node assigned. It keeps the node's timestamps unique, whatever its clock does. */
  given: number;
}

type Ctx = Context<Requests, Replies>;

/** A slow clock may read below zero, but a first write must still beat the empty register. */
const initialVersion: Version = { counter: Number.MIN_SAFE_INTEGER, writer: "" };

export const gossipRegister = defineNode<State, Requests, Replies, GossipConfig>({
  name: "gossip-register",
  durable: ["copy", "given"],
  init: (config) => ({ config, copy: { version: initialVersion, value: null }, given: Number.MIN_SAFE_INTEGER }),
  start(state, ctx) {
    if (state.config.antiEntropy) scheduleGossip(state, ctx);
  },
  on: {
    read: (state, message, ctx) => ctx.reply(message, { type: "read_ok", value: state.copy.value }),
    write(state, message, ctx) {
      state.given = Math.max(ctx.now(), state.given + 1);
      const versioned = { version: { counter: state.given, writer: ctx.self }, value: message.body.value };
      if (!adopt(state, versioned)) ctx.mark("a write lost against an older one with a later time");
      ctx.broadcast({ type: "mail", copy: versioned });
      ctx.reply(message, { type: "write_ok" });
    },
    mail(state, message) {
      adopt(state, message.body.copy);
    },
    compare(state, message, ctx) {
      ctx.reply(message, { type: "compared", copy: state.copy });
      adopt(state, message.body.copy);
    },
  },
  replies: {
    compared(state, response) {
      if (response.body.type === "compared") adopt(state, response.body.copy);
    },
  },
  timers: {
    gossip(state, _data, ctx) {
      ctx.call(ctx.choose(ctx.peers, "gossip-peer"), { type: "compare", copy: state.copy }, "compared", 0);
      scheduleGossip(state, ctx);
    },
  },
  view: (state) => (state.copy.value === null ? "empty" : String(state.copy.value)),
  describe: (body) => ("copy" in body ? `${body.type} ${body.copy.value ?? "empty"}` : body.type),
});

function scheduleGossip(state: State, ctx: Ctx): void {
  ctx.timer("gossip", state.config.interval);
}

/** Adopts a value if it's newer than the local one, and returns whether it was. */
function adopt(state: State, versioned: VersionedValue): boolean {
  if (!isNewer(versioned.version, state.copy.version)) return false;
  state.copy = versioned;
  return true;
}

export const gossipRegisterSystem = defineSystem({
  ...localRegister,
  id: "gossip-register",
  title: "A register that converges by gossip",
  description:
    "Every node accepts writes and serves reads from its local replica. The write with the latest timestamp wins, and " +
    "each node periodically compares its value with a random peer's.",
  source: "Demers et al. (1987)",
  node: gossipRegister,
  config: { antiEntropy: true, interval: milliseconds(100) },
  properties: [causal, convergent],
});
