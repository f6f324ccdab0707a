import type { Value } from "../history.ts";
import type { NamedModel } from "../model.ts";
import { bank } from "./bank.ts";
import { counter } from "./counter.ts";
import { elementSet } from "./element-set.ts";
import { fifoQueue } from "./fifo-queue.ts";
import { keyValueMap } from "./key-value-map.ts";
import { mutex } from "./mutex.ts";
import { stack, unorderedQueue } from "./queue.ts";
import { casRegister, register } from "./register.ts";
import { semaphore } from "./semaphore.ts";

export type ModelName =
  | "register"
  | "cas-register"
  | "kv"
  | "mutex"
  | "semaphore"
  | "fifo-queue"
  | "unordered-queue"
  | "stack"
  | "set"
  | "counter"
  | "bank";

/** The built-in sequential models, by name. */
export const models: Readonly<Record<ModelName, NamedModel<Value>>> = {
  register,
  "cas-register": casRegister,
  kv: keyValueMap,
  mutex,
  semaphore,
  "fifo-queue": fifoQueue,
  "unordered-queue": unorderedQueue,
  stack,
  set: elementSet,
  counter,
  bank,
};
