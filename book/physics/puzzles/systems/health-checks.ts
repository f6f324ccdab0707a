/** A failover program (n1) that checks a primary (n2), and promotes its standby (n3) after three missed checks. */
import { seconds } from "@fieldbook/kernel";
import { defineNode, defineSystem } from "@fieldbook/lab";
import type { Body } from "@fieldbook/lab";
import { oneCall } from "./one-call.ts";

export const checkInterval = seconds(10);
export const maxMisses = 3;

type Request = Body &
  (
    | { readonly type: "watch" }
    | { readonly type: "check"; readonly round: number }
    | { readonly type: "alive"; readonly round: number }
    | { readonly type: "promote" }
  );

export interface CheckState {
  round: number;
  isAnswered: boolean;
  /** The number of checks in a row that timed out. */
  misses: number;
  isPrimary: boolean;
}

const node = defineNode<CheckState, Request, Body>({
  name: "health-checks",
  durable: [],
  init: (_config, self) => ({ round: 0, isAnswered: true, misses: 0, isPrimary: self === "n2" }),
  on: {
    watch: (_state, _message, ctx) => void ctx.timer("check", 0),
    check: (_state, { src, body }, ctx) => ctx.send(src, { type: "alive", round: body.round }),
    alive(state, { body }) {
      if (body.round !== state.round) return;
      state.isAnswered = true;
      state.misses = 0;
    },
    promote(state) {
      state.isPrimary = true;
    },
  },
  timers: {
    check(state, _data, ctx) {
      if (!state.isAnswered) state.misses += 1;
      state.round += 1;
      state.isAnswered = false;
      if (state.misses === maxMisses) return ctx.send("n3", { type: "promote" });
      ctx.send("n2", { type: "check", round: state.round });
      ctx.timer("check", checkInterval);
    },
  },
});

export const healthChecks = defineSystem<CheckState, Request, Body, undefined>({
  ...oneCall("watch"),
  id: "health-checks",
  title: "Failover by health check",
  description: "A program promotes the standby when three checks in a row time out.",
  leavesOut: "The data, the traffic, and everything after the failover.",
  source: "GitHub’s report on its outages of September 2012",
  node,
  config: undefined,
  survives: [],
  properties: [
    {
      id: "only-if-dead",
      description: "The standby only takes over from a dead primary.",
      watch:
        () =>
        (_node, [, primary, standby]) =>
          primary!.up && standby!.state.isPrimary ? "The standby replaced a live primary." : undefined,
    },
  ],
  mutants: [],
});
