import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseSavedTest } from "@fieldbook/host";
import type { SavedTest } from "@fieldbook/host";
import { afterAll, expect, test } from "vitest";
import { runFieldbook } from "../../fieldbook.fixture.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-test-command-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const bin = join(dir, "echo.js");
writeFileSync(
  bin,
  `#!${process.execPath}
require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { ...body, type: body.type + "_ok", in_reply_to: body.msg_id };
  if (process.argv[2] === "wrong" && body.echo) reply.echo = "n1 says no";
  if (process.argv[2] === "degrade" && body.msg_id > 3) reply.echo = "";
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`,
);
chmodSync(bin, 0o755);

const echo = ["test", "-w", "echo", "--bin", bin, "--node-count", "1", "--time-limit", "1"];

test("uses Maelstrom's exit codes and names an invalid option", async () => {
  expect(await runFieldbook(...echo, "--seed", "1")).toMatchObject({
    code: 0,
    out: expect.stringContaining("✓ Passed") as string,
  });
  expect(await runFieldbook(...echo, "--rate", "often")).toMatchObject({
    code: 254,
    err: expect.stringContaining("--rate") as string,
  });
  expect(await runFieldbook("test", "-w", "echo")).toMatchObject({ code: 254 });
});

test("accepts more than 100 clients and a large --max-writes-per-key, as Maelstrom does", async () => {
  const { code, out } = await runFieldbook(
    ...echo,
    "--concurrency",
    "125",
    "--max-writes-per-key",
    "10000000",
    "--json",
  );
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ verdict: "right", operations: { echo: { all: 125, ok: 125 } } });
});

test("runs a workload from the user's own file", async () => {
  const workload = join(dir, "ping.ts");
  const source = `import { defineWorkload, readAnswer } from "fieldbook/host";
export const ping = defineWorkload({
  name: "ping",
  description: "clients send pings",
  call: () => ({ f: "ping", input: null, body: { type: "ping" } }),
  complete: (_call: unknown, reply) => readAnswer(reply, "ping_ok"),
  properties: () => [{ id: "never", description: "it fails", judge: () => ({ verdict: "violated", message: "my own check ran" }) }],
});`;
  writeFileSync(workload, source);
  expect(await runFieldbook(...echo.with(2, workload))).toMatchObject({
    code: 1,
    out: expect.stringContaining("my own check ran") as string,
  });
});

test("accepts --timeout", async () => {
  expect(await runFieldbook(...echo, "--timeout", "60")).toMatchObject({ code: 0 });
  expect(await runFieldbook(...echo, "--timeout", "soon")).toMatchObject({
    code: 254,
    err: expect.stringContaining("--timeout") as string,
  });
});

test("shows only the violating requests in real time, even if they don't fail on their own", async () => {
  const { out } = await runFieldbook(...echo, "--clock", "real", "--", "degrade");
  expect(out).toMatch(/✗ Failed: n0 .+\n.+ n0 .+“echo .+\n.+ c1 .+\n {2}A shorter run didn't reproduce this/);
});

test("replays a run saved by release fe077304, and still saves the same settings", async () => {
  const released = JSON.parse(readFileSync(new URL("released-run.json", import.meta.url), "utf8")) as SavedTest;
  const request = { ...released.request, bin };
  const saved = join(dir, "released.json");
  writeFileSync(saved, JSON.stringify({ ...released, request }));
  expect(await runFieldbook("replay", saved)).toMatchObject({
    code: 1,
    out: expect.stringContaining("n0 responded to “Please echo 125” with “n1 says no”") as string,
  });
  const converted = parseSavedTest(readFileSync(saved, "utf8"), saved)!;
  await runFieldbook(...echo, "--seed", "1", "--save", saved, "--force", "--", "wrong");
  expect((JSON.parse(readFileSync(saved, "utf8")) as SavedTest).request).toEqual(converted.request);
});

test("saves a failure that can be exported without the program", async () => {
  const saved = join(dir, "run.json");
  const { code, out } = await runFieldbook(...echo, "--save", saved, "--", "wrong");
  expect([code, out]).toEqual([1, expect.stringContaining("✗ Failed")]);
  const page = join(dir, "run.html");
  expect(await runFieldbook("replay", saved, "--html", page)).toMatchObject({ code: 1 });
  expect(readFileSync(page, "utf8")).toContain("<h1>echo: failed</h1>");
  rmSync(bin);
  expect(await runFieldbook("replay", saved)).toMatchObject({
    code: 2,
    err: expect.stringContaining("doesn't exist") as string,
  });
  expect(await runFieldbook("export", saved, "--format", "jepsen")).toMatchObject({
    code: 0,
    out: expect.stringContaining("n1 says no") as string,
  });
});
