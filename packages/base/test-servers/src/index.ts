/**
 * Helpers for integration tests that run real programs, including the tests of the book's code blocks.
 *
 * @example
 * import { connect, startPostgres } from "@fieldbook/test-servers";
 *
 * const postgres = await startPostgres();
 * try {
 *   const client = await connect(await postgres.newDatabase());
 *   const { rows } = await client.query("SELECT 1 AS one"); // [{ one: 1 }]
 *   await client.end();
 * } finally {
 *   await postgres.stop();
 * }
 */
export { connect } from "./connect.ts";
export { freePort, runProgram } from "@fieldbook/processes";
export type { ProgramResult } from "@fieldbook/processes";
export { openPool } from "./open-pool.ts";
export { startEnvoy } from "./start-envoy.ts";
export { startKubernetes } from "./start-kubernetes.ts";
export type { TestKubernetes } from "./start-kubernetes.ts";
export { startPostgres } from "./start-postgres.ts";
export type { TestPostgres } from "./start-postgres.ts";
export { describeMissingTool, getToolVersion } from "./tools.ts";
export { runTrial, trial } from "./trial.ts";
export type { Trial, TrialContext } from "./trial.ts";
export { tryAlerts } from "./try-alerts.ts";
