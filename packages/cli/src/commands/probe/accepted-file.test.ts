import type { Finding, Result } from "@fieldbook/probe";
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { acceptFindings, readAccepted } from "./accepted-file.ts";

const { dir, writeTempFile } = useTempDir();
const read = (name: string): string => readFileSync(join(dir, name), "utf8");
const findings = ["c", "b", "a"].map((name): Finding => ({
  key: `lost POST /${name} @x (t)`,
  formerKeys: [`lost POST /${name} (t)`],
  check: "lost",
  route: `POST /${name}`,
  summary: "",
  needsReview: false,
  states: [],
  diagram: "",
  causes: [{ case: "1.1", when: "", site: "shared" }],
}));
const accept = (name: string, rest: Partial<Result> = {}): string =>
  acceptFindings(
    { findings, coverage: [], unknown: [], notes: [], ...rest },
    { accepted: join(dir, name), writeAccepted: true },
  );

it("appends each missing key once, through a link, and changes no other byte or file", () => {
  const own = "\uFEFF# Ours\r\n\r\nhang GET /gone\r\nlost POST /a (t)  # Best effort";
  for (const name of ["real.txt", "probe-accepted.txt"]) writeTempFile(name, own);
  symlinkSync("real.txt", join(dir, "link.txt"));
  expect(accept("link.txt")).toContain("Added 2 keys");
  expect(accept("link.txt")).toMatch(/^Added 0 keys.*\n$/);
  expect(read("real.txt")).toBe(`${own}\r\nlost POST /b @x (t)\r\nlost POST /c @x (t)\r\n`);
  expect(read("probe-accepted.txt")).toBe(own);
});

it("creates the file from an incomplete run, and says that there may be more", () => {
  expect(() => readAccepted({ accepted: join(dir, "new.txt") })).toThrow("no such file");
  expect(accept("new.txt", { unknown: ["interrupted"] })).toContain("incomplete");
  expect(readAccepted({ accepted: join(dir, "new.txt") })).toHaveLength(3);
});

it("leaves a file alone if it isn't a list of keys", () => {
  writeTempFile("server.py", "import os\n");
  expect(() => accept("server.py")).toThrow("server.py:1");
  expect(read("server.py")).toBe("import os\n");
});

it("says that one case is an incomplete run", () => {
  const options = { accepted: join(dir, "case.txt"), writeAccepted: true, case: "1.1" } as const;
  expect(acceptFindings({ findings, coverage: [], unknown: [], notes: [] }, options)).toContain("incomplete");
});

it("reads a UTF-16 file, but doesn't add to it", () => {
  const bytes = Buffer.from("\uFEFFhang GET /gone\r\n", "utf16le");
  const accepted = writeTempFile("wide.txt", bytes);
  expect(readAccepted({ accepted })).toEqual(["hang GET /gone"]);
  expect(() => accept("wide.txt")).toThrow("wide.txt:1: This file is UTF-16");
  expect(readFileSync(accepted)).toEqual(bytes);
});
