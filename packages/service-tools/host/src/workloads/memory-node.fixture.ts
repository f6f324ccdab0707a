import { defineNode } from "@fieldbook/engine";
import type { Message } from "@fieldbook/engine";
import type { TestedNode } from "../test-system.ts";
import type { AnyBody } from "../workload.ts";

type Log = unknown[];

interface Memory {
  ids: number;
  total: number;
  elements: unknown[];
  values: Map<unknown, unknown>;
  logs: Map<string, Log>;
  committed: Map<string, number>;
}

type Handlers = Readonly<Record<string, (memory: Memory, request: AnyBody) => AnyBody>>;

const createErrorBody = (code: number): AnyBody => ({ type: "error", code, text: "" });

const add = (elements: unknown[], element: unknown, type: string): AnyBody => {
  elements.push(element);
  return { type };
};

const transact = (values: Map<unknown, unknown>, txn: readonly (readonly unknown[])[]): AnyBody => ({
  type: "txn_ok",
  txn: txn.map(([f, key, value]) => {
    if (f === "append") values.set(key, [...((values.get(key) as unknown[] | undefined) ?? []), value]);
    if (f === "w") values.set(key, value);
    return [f, key, f === "r" ? (values.get(key) ?? null) : value];
  }),
});

/** Handles every workload's requests on a single node that never talks to others. */
const handlers: Handlers = {
  topology: () => ({ type: "topology_ok" }),
  echo: (_memory, { echo }) => ({ type: "echo_ok", echo }),
  generate: (memory) => ({ type: "generate_ok", id: (memory.ids += 1) }),
  broadcast: ({ elements }, { message }) => add(elements, message, "broadcast_ok"),
  txn: ({ values }, { txn }) => transact(values, txn as readonly (readonly unknown[])[]),
  send({ logs }, { key, msg }) {
    const log = logs.get(key as string) ?? [];
    logs.set(key as string, [...log, msg]);
    return { type: "send_ok", offset: log.length };
  },
  poll: ({ logs }, { offsets }) => ({
    type: "poll_ok",
    msgs: Object.fromEntries(
      Object.entries(offsets as Record<string, number>).map(([key, first]) => [
        key,
        (logs.get(key) ?? []).map((message, offset) => [offset, message]).slice(first),
      ]),
    ),
  }),
  commit_offsets({ committed }, { offsets }) {
    for (const [key, offset] of Object.entries(offsets as Record<string, number>)) committed.set(key, offset);
    return { type: "commit_offsets_ok" };
  },
  list_committed_offsets: ({ committed }) => ({
    type: "list_committed_offsets_ok",
    offsets: Object.fromEntries(committed),
  }),
};

/** Handlers for message types that mean different things in different workloads. */
const handlersByWorkload: Readonly<Record<string, Handlers>> = {
  broadcast: { read: ({ elements }) => ({ type: "read_ok", messages: elements }) },
  "g-set": {
    add: ({ elements }, { element }) => add(elements, element, "add_ok"),
    read: ({ elements }) => ({ type: "read_ok", value: elements }),
  },
  "lin-kv": {
    read: ({ values }, { key }) =>
      values.has(key) ? { type: "read_ok", value: values.get(key) } : createErrorBody(20),
    write({ values }, { key, value }) {
      values.set(key, value);
      return { type: "write_ok" };
    },
    cas({ values }, { key, from, to }) {
      if (values.get(key) !== from) return createErrorBody(22);
      values.set(key, to);
      return { type: "cas_ok" };
    },
  },
};

const counting: Handlers = {
  add(memory, { delta }) {
    memory.total += delta as number;
    return { type: "add_ok" };
  },
  read: ({ total }) => ({ type: "read_ok", value: total }),
};

/**
 * A node that's correct on its own but doesn't replicate.
 *
 * @param bug Handlers that replace the correct ones.
 */
export const createMemoryNode = (workload: string, bug: Handlers = {}): TestedNode<Memory> => {
  const all: Handlers = { ...counting, ...handlers, ...handlersByWorkload[workload], ...bug };
  return defineNode<Memory, AnyBody, AnyBody>({
    name: "memory",
    durable: [],
    init: () => ({
      ids: 0,
      total: 0,
      elements: [],
      values: new Map(),
      logs: new Map(),
      committed: new Map(),
    }),
    on: {},
    receive(memory, { src, body }: Message, ctx) {
      ctx.send(src, { ...all[body.type]!(memory, body as AnyBody), in_reply_to: body.msg_id! });
    },
  });
};
