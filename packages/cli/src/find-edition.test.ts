import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "./fieldbook.fixture.ts";
import { findEditionDir } from "./find-edition.ts";

const { dir, writeTempFile } = useTempDir();
const find = (cwd: string, argument?: string, environment = {}) =>
  findEditionDir(argument, environment, join(dir, cwd));

it("prefers the argument, then FIELDBOOK_EDITION, then the nearest edition", () => {
  writeTempFile("repo/ours/edition.yaml", "");
  writeTempFile("repo/ours/team/edition.yaml", "");
  expect(find("repo/ours", "given", { FIELDBOOK_EDITION: "/set" })).toBe("given");
  expect(find("repo/ours", undefined, { FIELDBOOK_EDITION: "/set" })).toBe("/set");
  expect(find("repo/ours/pages/a", undefined, { FIELDBOOK_EDITION: "" })).toBe(join(dir, "repo/ours"));
  expect(find("repo/ours/team/pages")).toBe(join(dir, "repo/ours/team"));
  expect(find("repo")).toBeUndefined();
});

it("follows a .fieldbook.yaml to a directory, but never takes a site for no edition", () => {
  writeTempFile("local/.fieldbook.yaml", "edition: ../handbook\n");
  expect(find("local/src")).toBe(join(dir, "handbook"));
  writeTempFile("remote/.fieldbook.yaml", "edition: https://handbook.example/\n");
  expect(() => find("remote")).toThrow("needs that edition's files");
  writeTempFile("remote/edition.yaml", "");
  expect(find("remote")).toBe(join(dir, "remote"));
});
