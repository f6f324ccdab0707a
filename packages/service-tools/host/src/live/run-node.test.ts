import { defineNode, defineSystem } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import fc from "fast-check";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { afterAll, expect, test } from "vitest";
import { deserializeMessage, serializeMessage } from "./message-text.ts";
import { runNode } from "./run-node.ts";

type Requests = Body &
  ({ readonly type: "take" | "draw" } | { readonly type: "taken"; readonly tickets: ReadonlySet<number> });
type Replies = Body & { readonly type: "take_ok"; readonly ticket: number };

interface State {
  readonly taken: Set<number>;
}

/** Issues a ticket shortly after each request and notifies its peers. */
const booth = defineNode<State, Requests, Replies>({
  name: "booth",
  durable: ["taken"],
  init: () => ({ taken: new Set() }),
  on: {
    take({ taken }, message, ctx) {
      taken.add(taken.size + 1);
      ctx.reply(message, { type: "take_ok", ticket: taken.size });
      ctx.timer("tell", 1_000);
    },
    draw(_state, message, ctx) {
      ctx.reply(message, { type: "take_ok", ticket: ctx.random(1_000_000, "ticket") });
    },
    taken({ taken }, message) {
      for (const ticket of message.body.tickets) taken.add(ticket);
    },
  },
  timers: {
    tell({ taken }, _data, ctx) {
      ctx.broadcast({ type: "taken", tickets: taken });
    },
  },
});

const tickets = defineSystem<State, Requests, Replies, undefined>({
  id: "tickets",
  title: "Tickets",
  description: "Booths give out tickets.",
  leavesOut: "The buyers.",
  source: "none",
  node: booth,
  config: undefined,
  nodes: { default: 2, min: 2, max: 2 },
  clients: 1,
  operations: 1,
  workload: () => ({ clients: 1, timeout: 100_000, next: () => undefined, complete: () => ({ outcome: "ok" }) }),
  survives: [],
  properties: [
    { id: "none", description: "Nothing is checked here.", judge: () => ({ verdict: "holds", message: "" }) },
  ],
  mutants: [
    { id: "forgets", description: "Nothing is on disk.", seen: "", node: (node) => ({ ...node, durable: [] }) },
  ],
});

const dir = mkdtempSync(join(tmpdir(), "fieldbook-node-"));
afterAll(() => rmSync(dir, { recursive: true }));

const init = { type: "init", msg_id: 1, node_id: "n1", node_ids: ["n1", "n2"] };

/** Sends messages to a node and waits for the given number of output lines. */
async function exchange(
  bodies: readonly object[],
  lines: number,
  { mutant, seed }: { readonly mutant?: string; readonly seed?: number } = {},
): Promise<unknown[]> {
  const input = new PassThrough();
  const output: unknown[] = [];
  const print = (text: string): void => {
    output.push(...text.trim().split("\n").map(deserializeMessage));
    if (output.length >= lines) input.end();
  };
  const ended = runNode(tickets, { input, print, log: () => undefined }, { mutant, dir, seed });
  for (const body of bodies) input.write(`${serializeMessage({ src: "c1", dest: "n1", body })}\n`);
  await ended;
  return output;
}

test("runs a system's node as a standalone program", async () => {
  const peerMessage = { src: "n1", dest: "n2", body: { type: "taken", tickets: new Set([7, 2]) } };
  expect(await exchange([init, { type: "taken", tickets: new Set([7]) }, { type: "take", msg_id: 2 }], 3)).toEqual([
    { src: "n1", dest: "c1", body: { type: "init_ok", in_reply_to: 1 } },
    { src: "n1", dest: "c1", body: { type: "take_ok", ticket: 2, in_reply_to: 2 } },
    peerMessage,
  ]);
  // Durable fields survive a restart.
  const [, afterRestart] = await exchange([init, { type: "take", msg_id: 2 }], 2);
  expect(afterRestart).toMatchObject({ body: { ticket: 3 } });
  const [, withoutDurability] = await exchange([init, { type: "take", msg_id: 2 }], 2, { mutant: "forgets" });
  expect(withoutDurability).toMatchObject({ body: { ticket: 1 } });
});

test("doesn't promise to store a node's files", async () => {
  const system = tickets.with({ node: (node) => ({ ...node, disk: { synced: () => undefined } }) });
  const run = (dataDir: string | undefined): Promise<void> => {
    const streams = { input: new PassThrough().end(), print: () => undefined, log: () => undefined };
    return runNode(system, streams, { mutant: undefined, dir: dataDir });
  };
  await expect(run(dir)).rejects.toThrow("uses ctx.disk, which --data can't store");
  await expect(run(undefined)).resolves.toBeUndefined();
});

test("makes the same random choices with the same seed", async () => {
  const draw = (seed: number): Promise<unknown[]> => exchange([init, { type: "draw", msg_id: 2 }], 2, { seed });
  expect(await draw(1)).toEqual(await draw(1));
  expect(await draw(1)).not.toEqual(await draw(2));
});

test("rejects input that isn't a message", async () => {
  await expect(exchange([{ type: "take" }], 1)).rejects.toThrow('The first message must be "init"');
  await expect(exchange([init, {}], 9)).rejects.toThrow("Each line must be a message");
});

test("round-trips Maps and Sets", () => {
  const data = fc.letrec((tie) => ({
    any: fc.oneof(
      fc.integer(),
      fc.string(),
      fc.constant(null),
      fc.array(tie("any"), { maxLength: 3 }),
      fc.array(fc.tuple(fc.string(), tie("any")), { maxLength: 3 }).map((entries) => new Map(entries)),
      fc.array(fc.integer(), { maxLength: 3 }).map((items) => new Set(items)),
    ),
  }));
  fc.assert(
    fc.property(data.any, (value) => {
      expect(deserializeMessage(serializeMessage(value))).toEqual(value);
    }),
    { seed: 1 },
  );
});
