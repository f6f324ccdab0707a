// This file imports no parser, so that the thread can start before the caller has loaded one.
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";

export interface BackgroundParser {
  /** Returns the syntax tree for a `TreeStore` key, if it's ready. The key has the whole text, so it can't be stale. */
  readonly find: (key: string) => string | undefined;
  /** Resolves to the thread's exit code. */
  readonly exited: Promise<number>;
  readonly stop: () => void;
}

/** Parses a book's chapters on another thread. The caller never waits for one, and parses any that aren't ready. */
export function parseAhead(bookDir: string): BackgroundParser {
  const { port1: results, port2: port } = new MessageChannel();
  const worker = new Worker(new URL("parse-ahead-worker.ts", import.meta.url), {
    workerData: { bookDir, port },
    transferList: [port],
  });
  worker.on("error", (error) => process.emitWarning(`Couldn't parse chapters in the background: ${String(error)}`));
  const trees = new Map<string, string>();
  const store = ([key, tree]: [string, string]): void => void trees.set(key, tree);
  results.on("message", store);
  return {
    find(key) {
      // Reading the book is synchronous, so the listener doesn't run until it's done.
      for (let next = receiveMessageOnPort(results); next !== undefined; next = receiveMessageOnPort(results))
        store(next.message as [string, string]);
      return trees.get(key);
    },
    exited: new Promise((resolve) => void worker.on("exit", resolve)),
    stop: () => void worker.terminate(),
  };
}
