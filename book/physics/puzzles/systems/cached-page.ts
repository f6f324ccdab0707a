/** A load balancer (n1), a service with a cache (n2), and its database (n3). */
import { defineNode, defineSystem } from "@fieldbook/lab";
import type { Body, Message } from "@fieldbook/lab";
import { oneCall } from "./one-call.ts";

type Request = Body &
  (
    | { readonly type: "open" }
    | { readonly type: "forward" }
    | { readonly type: "query" }
    | { readonly type: "rows" }
    | { readonly type: "page" }
  );
type Reply = Body & { readonly type: "open_ok" };

export interface PageState {
  /** The balancer's unanswered requests, oldest first. */
  waiting: Message<Request>[];
  isCached: boolean;
  /** The number of responses that this node has sent. */
  served: number;
}

const node = defineNode<PageState, Request, Reply>({
  name: "cached-page",
  durable: [],
  init: () => ({ waiting: [], isCached: false, served: 0 }),
  on: {
    open(state, message, ctx) {
      state.waiting.push(message);
      ctx.send("n2", { type: "forward" });
    },
    forward(state, _message, ctx) {
      if (!state.isCached) return ctx.send("n3", { type: "query" });
      state.served += 1;
      ctx.send("n1", { type: "page" });
    },
    query(state, _message, ctx) {
      state.served += 1;
      ctx.send("n2", { type: "rows" });
    },
    rows(state, _message, ctx) {
      state.isCached = true;
      state.served += 1;
      ctx.send("n1", { type: "page" });
    },
    page(state, _message, ctx) {
      state.served += 1;
      ctx.reply(state.waiting.shift()!, { type: "open_ok" });
    },
  },
});

export const cachedPage = defineSystem<PageState, Request, Reply, undefined>({
  ...oneCall("open"),
  id: "cached-page",
  title: "A page behind a cache",
  description: "A service reads a page’s data from its database once, and then from its cache.",
  leavesOut: "DNS, the other servers, timeouts, and changes to the data.",
  source: "The cache-aside pattern",
  node,
  config: undefined,
  survives: ["delay"],
  properties: [
    {
      id: "one-read",
      description: "The database is read only once.",
      watch: () => (_node, nodes) => (nodes[2]!.state.served > 1 ? "The database was read again." : undefined),
    },
  ],
  mutants: [],
});
