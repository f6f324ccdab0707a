import { nodesProblem } from "@fieldbook/engine";
import type { Body, LiveNode, Message, System } from "@fieldbook/engine";
import { UserError } from "@fieldbook/kernel";
import { createInterface } from "node:readline";
import { DurableFile } from "./durable-file.ts";
import { deserializeMessage, serializeMessage } from "./message-text.ts";

export interface NodeStreams {
  readonly input: NodeJS.ReadableStream;
  readonly print: (text: string) => void;
  readonly log: (text: string) => void;
}

export interface NodeOptions {
  /** The mutant to run, if any. */
  readonly mutant: string | undefined;
  /** The directory for durable fields. Without one, they're lost on restart. */
  readonly dir: string | undefined;
  /** Seeds the node's random choices. Default: a different seed each time. */
  readonly seed?: number | undefined;
}

type Init = Body & { readonly node_id: string; readonly node_ids: readonly string[] };

/**
 * Runs one node of a system as a process that speaks Maelstrom's protocol, until its input ends.
 */
export const runNode = (system: System, streams: NodeStreams, options: NodeOptions): Promise<void> =>
  new Promise((resolve, reject) => {
    if (options.dir !== undefined && usesDisk(system)) {
      throw new UserError(
        `${system.id} uses ctx.disk, which --data can't store, so a restart would lose data that it has synced. Move that state to durable fields, or remove --data.`,
      );
    }
    const lines = createInterface({ input: streams.input });
    const node = new RunningNode(system, streams, options, (error) => {
      reject(error);
      lines.close();
    });
    lines.on("line", (line) => {
      if (line.trim() !== "") node.read(line);
    });
    lines.on("close", () => {
      node.end();
      resolve();
    });
  });

/** Whether a system's node has disk handlers, which it needs to sync or read a file. */
function usesDisk(system: System): boolean {
  let hasHandlers = false;
  // A system only exposes its node to a function that derives another one.
  system.with({
    node(node) {
      hasHandlers = Object.keys(node.disk ?? {}).length > 0;
      return node;
    },
  });
  return hasHandlers;
}

/** A monotonic clock that keeps running while the process is down, like the engine's. */
const getTimeSinceBoot = (): number => Number(process.hrtime.bigint() / 1_000n);

class RunningNode {
  readonly #system: System;
  readonly #streams: NodeStreams;
  readonly #options: NodeOptions;
  readonly #fail: (error: Error) => void;
  readonly #timers = new Set<NodeJS.Timeout>();
  #node: LiveNode | undefined;
  #file: DurableFile | undefined;
  /** Outgoing messages wait here until the durable fields are on disk. */
  #outbox = "";

  /** @param fail Called with any error that a handler throws. */
  constructor(system: System, streams: NodeStreams, options: NodeOptions, fail: (error: Error) => void) {
    this.#system = system;
    this.#streams = streams;
    this.#options = options;
    this.#fail = fail;
  }

  read(line: string): void {
    this.#step(() => {
      const message = parseLine(line);
      if (message.body.type === "init") this.#start(message as Message<Init>);
      else if (this.#node === undefined) throw new UserError(`The first message must be "init"; got ${line}`);
      else this.#node.receive(message);
    });
  }

  end(): void {
    for (const timer of this.#timers) clearTimeout(timer);
  }

  #start({ src, body: { node_id: self, node_ids: nodes, msg_id: id } }: Message<Init>): void {
    const { dir, mutant, seed = Math.floor(Math.random() * 2 ** 32) } = this.#options;
    const problem = nodesProblem(this.#system.nodes, nodes.length);
    if (problem !== undefined) throw new UserError(`${this.#system.id} can't run on this many nodes: ${problem}`);
    const send = (dest: string, body: Body): void => {
      this.#outbox += `${serializeMessage({ src: self, dest, body })}\n`;
    };
    const machine = {
      self,
      nodes,
      seed,
      startedAt: Date.now() * 1_000 - getTimeSinceBoot(),
      time: getTimeSinceBoot,
      send,
      after: (delay: number, callback: () => void) => this.#schedule(delay, callback),
      log: (text: string) => this.#streams.log(`${text}\n`),
    };
    this.#file = dir === undefined ? undefined : new DurableFile(dir, self);
    this.#node = this.#system.live(machine, mutant);
    send(src, { type: "init_ok", ...(id === undefined ? {} : { in_reply_to: id }) });
    this.#node.start(this.#file?.read());
  }

  #schedule(delay: number, callback: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#step(callback);
    }, delay / 1_000);
    this.#timers.add(timer);
  }

  #step(step: () => void): void {
    try {
      step();
      if (this.#node !== undefined) this.#file?.write(this.#node.durable());
    } catch (error) {
      return this.#fail(error as Error);
    }
    if (this.#outbox !== "") this.#streams.print(this.#outbox);
    this.#outbox = "";
  }
}

function parseLine(line: string): Message {
  try {
    const message = deserializeMessage(line) as Partial<Message> | null;
    if (typeof message?.src === "string" && typeof message.body?.type === "string") return message as Message;
  } catch {
    // Reported below, like any other line that isn't a message.
  }
  throw new UserError(`Each line must be a message: { "src": …, "dest": …, "body": { "type": … } }; got ${line}`);
}
