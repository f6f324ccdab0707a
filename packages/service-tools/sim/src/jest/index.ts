/** The Jest environment `fieldbook/sim/jest`. See docs/guides/sim.md. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { extendEnvironment } from "./environment.ts";
import type { NodeEnvironment } from "./environment.ts";

/** Follows Jest's own dependencies, because pnpm doesn't let a project import them. */
const requireFromJest = ["jest", "jest-cli", "jest-config"].reduce(
  (require, name) => createRequire(require.resolve(name)),
  createRequire(join(process.cwd(), "package.json")),
);

const { TestEnvironment } = requireFromJest("jest-environment-node") as { TestEnvironment: NodeEnvironment };

// oxlint-disable-next-line import/no-default-export -- Jest requires it.
export default extendEnvironment(TestEnvironment) as NodeEnvironment;
