import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Body, Message } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "../nodes/node.ts";
import { simulate } from "./simulate.ts";
import type { Invocation } from "../clients/workload.ts";

type Request = (Body & { readonly type: "request" }) | (Body & { readonly type: "forward" });
type Reply = Body & { readonly type: "ack" };

const server = defineNode<{ requests: number }, Request, Reply, null>({
  name: "server",
  durable: [],
  init: () => ({ requests: 0 }),
  on: {
    request(state, message, ctx) {
      state.requests += 1;
      ctx.call("n2", { type: "forward" }, "forwarded", 0);
      ctx.timer("idle", milliseconds(50), 0);
      ctx.reply(message, { type: "ack" });
    },
    forward: (_state, message, ctx) => ctx.reply(message, { type: "ack" }),
  },
  replies: { forwarded() {} },
  timers: { idle() {} },
  operator: { open() {} },
});

const request = (k: number): Invocation<Request> => ({
  f: "request",
  input: null,
  body: { type: "request" },
  node: 0,
  think: milliseconds(k * 90),
});

describe("a watcher", () => {
  it("sees the node's received messages, fired timers, and sent messages", () => {
    const lines: string[] = [];
    const formatMessage = ({ src, body }: Message): string => `${body.type} from ${src}`;
    simulate(
      {
        node: server,
        config: null,
        nodes: 2,
        network: calmNetwork(milliseconds(5)),
        faults: [
          { kind: "operator", at: milliseconds(90), until: milliseconds(90), command: "open", nodes: ["n2"], data: 7 },
          // Nobody is waiting for n2's reply.
          { kind: "crash", at: milliseconds(112), until: milliseconds(113), node: "n1" },
        ],
        workload: {
          clients: 1,
          timeout: milliseconds(300),
          next: (_client, k) => (k < 2 ? request(k) : undefined),
          complete: () => ({ outcome: "ok", output: null }),
        },
        until: milliseconds(400),
        outliveClients: true,
        watchers: [
          ({ name }, _nodes, time, message, event) => {
            const received = message === undefined ? (event?.timer ?? "nothing") : formatMessage(message);
            const sent = (event?.sent ?? []).map(({ dest, body }) => `; ${body.type} to ${dest}`).join("");
            lines.push(`${time / 1_000} ${name}: ${received}${sent}`);
            return undefined;
          },
        ],
      },
      1,
    );
    expect(lines).toEqual([
      "0 n1: nothing",
      "0 n2: nothing",
      "5 n1: request from c1; forward to n2; ack to c1",
      "10 n2: forward from n1; ack to n1",
      "15 n1: ack from n2",
      "55 n1: idle",
      "90 n2: open from operator",
      "105 n1: request from c1; forward to n2; ack to c1",
      "110 n2: forward from n1; ack to n1",
      "113 n1: nothing",
      // The reply to a request from before the crash.
      "115 n1: nothing",
    ]);
  });
});
