import { expect, it } from "vitest";
import { root } from "../../../tools/shared/paths.mjs";
import { listTestFiles } from "./collect-calls.ts";

it("records a replayed command's tests in every tier, unless they read outside data", () => {
  const { all, chosen } = listTestFiles(root);
  expect(chosen).toEqual(
    expect.arrayContaining([
      "packages/cli/src/commands/slo/verdicts.test.ts",
      "packages/cli/src/commands/ready/verdicts.nightly.test.ts",
      "packages/cli/src/simulate.nightly.test.ts",
    ]),
  );
  expect(all.filter((file) => !chosen.includes(file))).toEqual(
    expect.arrayContaining([
      "packages/cli/src/commands/check/reported-cases.nightly.test.ts",
      "packages/cli/src/commands/serve/serve.test.ts",
    ]),
  );
});
