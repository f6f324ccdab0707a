// The messages between the command and the process that does the probing.
import type { ChildProcess } from "node:child_process";
import type { ProgressListener, WorkerMessage } from "./types.ts";

/** Sends the plan, and waits until the child has reported its result and exited. */
export function awaitResult<Result>(child: ChildProcess, plan: object, onProgress: ProgressListener): Promise<Result> {
  let result: Result | undefined;
  let errors = "";
  child.stderr!.setEncoding("utf8").on("data", (text: string) => (errors = (errors + text).slice(-4000)));
  child.on("message", (message: WorkerMessage<Result>) => {
    if ("result" in message) result = message.result;
    else onProgress(message.progress);
  });
  child.send(plan);
  return new Promise((resolve, reject) => {
    child.on("error", reject).on("close", (code, signal) => {
      if (result !== undefined) resolve(result);
      else reject(new Error(`The probing process ended early (${signal ?? code}).\n${errors}`));
    });
  });
}
