import type { ExternalNodes, FaultKind, System } from "@fieldbook/engine";
import type { Distribution, Microseconds } from "@fieldbook/kernel";
import { WorkDir } from "../process/work-dir.ts";
import { testSystem as createSystem } from "../test-system.ts";
import type { TestedNode } from "../test-system.ts";
import type { TestSettings, Workload } from "../workload.ts";

/** @deprecated Only the test runner needs this. */
export type { Clock } from "../run/config.ts";

/** @deprecated Only the test runner needs this. */
export type { TestedNode } from "../test-system.ts";

/** @deprecated Use `createNodeRenamer`. */
export { createNodeRenamer as tellNames } from "../run/node-names.ts";

export * from "./program-test.ts";

/** @deprecated Use `runTest`, which creates and removes its own directory. */
export class WorkFolder extends WorkDir {
  readonly workOf = this.getNodeDir;

  open(weWrite: boolean): ReturnType<WorkDir["openPipe"]> {
    return this.openPipe(weWrite ? "write" : "read");
  }
}

/** @deprecated Use `runTest`. */
export interface TestPlan {
  readonly settings: TestSettings;
  readonly begins?: Microseconds;
  readonly lasts: Microseconds;
  readonly latency: { readonly nodes: Distribution; readonly clients: Distribution };
  readonly planned?: boolean;
  readonly ordered?: boolean;
  readonly survives: readonly FaultKind[];
  readonly others?: number;
  readonly outside?: ExternalNodes;
}

/** @deprecated Use `runTest`. */
export const testSystem = <State extends object>(
  workload: Workload,
  node: TestedNode<State>,
  { begins, lasts, planned, others, ...plan }: TestPlan,
): System =>
  createSystem(workload, node, { ...plan, clientsStart: begins, duration: lasts, scripted: planned, services: others });
