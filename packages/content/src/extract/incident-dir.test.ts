import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { loadIncidentFile } from "./incident-file.ts";

const markdown = `## Alert\n\nDown.\n\n${["on=ours files=queue", "setup", "request"].map((meta) => `~~~sh fault ${meta}\nx\n~~~\n`).join("")}`;

function createIncident() {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-incident-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const write = (name: string, content: string | Buffer = "", mode = 0o644): string => {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), content, { mode });
    return join(dir, name);
  };
  return { dir, write, load: () => loadIncidentFile(markdown, "a.md", join(dir, "a.md")) };
}

it("reads the directory's files exactly, in order, and nothing next to it", () => {
  const { write, load } = createIncident();
  const bytes = Buffer.from([0, 255, 13, 10]);
  write("queue/z.bin", bytes);
  write("queue/bin/start it", "a", 0o755);
  write("queue/.env");
  for (const name of ["queue/.git/config", "queue/__pycache__/a.pyc", "queue-2/bystander", "bystander"]) write(name);
  expect(load().files).toEqual([
    { path: ".env", base64: "", isExecutable: false },
    { path: "bin/start it", base64: btoa("a"), isExecutable: true },
    { path: "z.bin", base64: bytes.toString("base64"), isExecutable: false },
  ]);
});

it.each([
  ["queue", "outside"],
  ["queue/link", "outside"],
  ["queue/deep/link", "outside/secret"],
  ["queue/link", "missing"],
])("rejects the symlink %s, which leads to %s", (link, target) => {
  const { dir, write, load } = createIncident();
  write("outside/secret");
  mkdirSync(dirname(join(dir, link)), { recursive: true });
  symlinkSync(join(dir, target), join(dir, link));
  expect(load).toThrow(`a.md:5: "${link}" is a symlink`);
});

it("rejects a missing directory, and a file in its place", () => {
  const { write, load } = createIncident();
  expect(load).toThrow(`a.md:5: "queue" isn't next to this file`);
  write("queue");
  expect(load).toThrow(`"queue" isn't a directory`);
});

it("rejects a pipe instead of waiting for it", () => {
  const { write, load } = createIncident();
  execFileSync("mkfifo", [`${write("queue/a")}.pipe`]);
  expect(load).toThrow(`"queue/a.pipe" isn't an ordinary file`);
});

it("limits the total size", () => {
  const { write, load } = createIncident();
  truncateSync(write("queue/a"), 20_000_000);
  expect(load().files).toHaveLength(1);
  write("queue/b", "x");
  expect(load).toThrow("over the limit of 20 MB");
});

it("limits the number of files", () => {
  const { write, load } = createIncident();
  for (let count = 0; count <= 2000; count += 1) write(`queue/${count}`);
  expect(load).toThrow("2,000 files");
});
