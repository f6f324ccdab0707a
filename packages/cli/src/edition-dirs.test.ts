import { dirname } from "node:path";
import { expect, it } from "vitest";
import { listEditionDirs } from "./edition-dirs.ts";
import { useTempDir } from "./fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();

// A running server reads the file while someone is editing it.
it.each(["", "text", "- a", "base: [", "base: *missing", "base: ..", "base: team"])("finds no base in %j", (config) => {
  const edition = dirname(writeTempFile("team/edition.yaml", config));
  expect(listEditionDirs(edition)).toEqual([edition]);
});
