/**
 * Tests programs in any language as the nodes of a cluster, using the Maelstrom protocol.
 *
 * @example
 * import { runTest, workloads } from "@fieldbook/host";
 *
 * const workload = workloads.find(({ name }) => name === "broadcast")!;
 * const report = await runTest({ workload, config, runs: 20 }); // `config` is a TestConfig, which names the program
 * if (report.verdict === "failed") console.log(report.message);
 */
export { findVirtualTimeBlocker } from "@fieldbook/processes";
export { isWorkload } from "./define-workload.ts";
export * from "./custom-workload.ts";
export type { TestConfig } from "./run/config.ts";
export type { Recording } from "./run/harness.ts";
export { nemeses, programFaults } from "./run/nemesis.ts";
export { createNodeRenamer } from "./run/node-names.ts";
export type { Report } from "./run/report.ts";
export { runTest } from "./run/run-test.ts";
export type { TestRequest } from "./run/run-test.ts";
export { formatSavedTest, withNodeNames, parseSavedTest, toRun } from "./run/saved-test.ts";
export type { SavedTest } from "./run/saved-test.ts";
export { topologies } from "./run/topology.ts";
export { countOperations } from "./run/verdict.ts";
export { services } from "./services/services.ts";
export { workloads } from "./workloads/workloads.ts";
export { runNode } from "./live/run-node.ts";
