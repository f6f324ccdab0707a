import { expect, it } from "vitest";
import { root } from "../../tools/shared/paths.mjs";
import { sourceFiles } from "../../tools/shared/source-files.mjs";
import { findBareNpx, listFilesWithBareNpx } from "./bare-npx.ts";

it.each([
  "npx fieldbook open",
  "npx -y fieldbook@latest",
  "run npx\nfieldbook",
  String.raw`"first\nnpx fieldbook"`,
  "<code>npx ${command}</code>",
  '<span class="token">npx</span> fieldbook',
])("finds the command in %j", (text) => {
  expect(findBareNpx(text)).toHaveLength(1);
});

it("no page, manual, workflow, or message has npx look for Fieldbook on npm", () => {
  // Tests and the anchor benchmark quote earlier releases.
  const quotesReleases = /^tests\/|\.test\.ts$|\/testdata\/|^bench\/src\/anchor-corpus\//;
  const files = sourceFiles().filter((file) => !quotesReleases.test(file));
  expect(files).toContain("README.md");
  expect(listFilesWithBareNpx(root, files)).toEqual([]);
});
