/**
 * The public API for writing custom workloads, published as `fieldbook/host`.
 *
 * @example
 * import { readAnswer } from "fieldbook/host";
 * import type { Workload } from "fieldbook/host";
 *
 * // Records the `id` field of a `reserve_ok` reply as the operation's output.
 * const complete: Workload["complete"] = (_call, reply) => readAnswer(reply, "reserve_ok", "id");
 */
export { defineWorkload } from "./define-workload.ts";
export { nodeOf } from "./workload.ts";
export type { AnyBody, Call, TestSettings, Turn, Workload } from "./workload.ts";
export { readAnswer } from "./workloads/responses.ts";
