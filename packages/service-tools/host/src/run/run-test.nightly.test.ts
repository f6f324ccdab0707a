/** These tests use whichever clock the machine supports, so they pass on macOS too. */
import { describe, expect, test } from "vitest";
import { echo } from "../workloads/echo.ts";
import {
  echoHandler,
  writeExecutable,
  writeJsNode,
  configureNodes,
  formatOutcome,
  testProgram,
} from "./programs.fixture.ts";

test("gives each node its own directory, which is empty at the start of every run", async () => {
  const setup = `const fs = require("node:fs"), wasEmpty = fs.readdirSync(".").length === 0; fs.writeFileSync("state", "");`;
  const bin = writeJsNode(`reply({ echo: wasEmpty ? body.echo : "not empty" });`, setup);
  const report = await testProgram("echo", bin, configureNodes(2), { runs: 2 });
  expect([formatOutcome(report), report.runs]).toEqual(["passed", 2]);
});

test("keeps 64-bit IDs exact", async () => {
  const writeIdNode = (id: string): string =>
    writeJsNode(
      `console.log('{"src":"n0","dest":"' + src + '","body":{"type":"generate_ok","id":' + ${id} + ',"in_reply_to":' + body.msg_id + "}}");`,
      "let last = 9007199254740992n;",
    );
  expect(formatOutcome(await testProgram("unique-ids", writeIdNode("(last += 1n)")))).toBe("passed");
  expect(formatOutcome(await testProgram("unique-ids", writeIdNode("last"), {}, { shrink: false }))).toMatch(
    /^failed: .*9007199254740992/,
  );
});

describe("accepts what Maelstrom accepts", () => {
  const passes = async (handler: string, setup = ""): Promise<void> => {
    const report = await testProgram("echo", writeJsNode(handler, setup), configureNodes(2), { availability: 1 });
    expect(formatOutcome(report)).toBe("passed");
  };

  test("a response to a request that another node forwarded", () =>
    passes(`if (self === "n0") ${echoHandler} else print({ ...message, dest: "n0" });`));

  test.each(["{ request: message }", "{ type: 7, request: message }"])("the body %s between nodes", (wrapper) =>
    passes(`
      if (src.startsWith("c")) return send(nodes.find((node) => node !== self), ${wrapper});
      if (JSON.stringify(body) !== JSON.stringify({ ...${wrapper}, request: body.request })) throw new Error(line);
      send(body.request.src, { type: "echo_ok", echo: body.request.body.echo, in_reply_to: body.request.body.msg_id });`),
  );

  test("a program that requires a unique integer id on every message", () =>
    passes(
      `if (!Number.isInteger(message.id) || seen.has(message.id)) throw new Error(line); seen.add(message.id); ${echoHandler}`,
      "const seen = new Set();",
    ));

  test("a service request without a msg_id", () =>
    passes(
      `if (src === "lin-tso") return waiting.shift()(); waiting.push(() => { ${echoHandler} }); send("lin-tso", { type: "ts" });`,
      "const waiting = [];",
    ));

  test("a newline that's written separately from its message", () =>
    passes(
      `process.stdout.write(JSON.stringify({ src: self, dest: src, body: { ...body, type: "echo_ok", in_reply_to: body.msg_id } })); process.stdout.write("\\n");`,
    ));
});

describe("rejects what Maelstrom rejects", () => {
  test.each([
    ["delete out.src", 'has no "src"'],
    ['out.src = ""', 'has no "src"'],
    ['out.src = "n7"', `its "src", “n7”, isn't a node`],
    ['out.dest = "n7"', `its "dest", “n7”, isn't a node`],
    ["out.time = 1", `"time" isn't allowed outside "body"`],
    ['out.id = "a"', '"id" next to "body" must be an integer'],
    ["out.body.msg_id = null", '"msg_id" must be an integer'],
    ["out.body.in_reply_to = String(body.msg_id)", '"in_reply_to" must be an integer'],
    ["delete out.body.type", 'needs a "type"'],
    ['out = "got it"', "isn't a message"],
  ])("%s", async (bug, message) => {
    const response = `let out = { src: self, dest: src, body: { type: "echo_ok", echo: body.echo, in_reply_to: body.msg_id } };`;
    const report = await testProgram("echo", writeJsNode(`${response} ${bug}; print(out);`));
    expect(report).toMatchObject({ verdict: "failed", message: expect.stringContaining(message) as string });
  });

  test("a response to init with the wrong type", async () => {
    const bin = writeExecutable(
      `#!/bin/sh\nread -r init\necho '{"src":"n0","dest":"c0","body":{"type":"init","in_reply_to":1}}'\ncat >/dev/null`,
    );
    expect(formatOutcome(await testProgram("echo", bin))).toMatch(/^failed: n0 responded to init .* must be "init_ok"/);
  });

  test("a topology_ok that still has the topology", async () => {
    const report = await testProgram("broadcast", writeJsNode("reply({ topology: body.topology });"));
    expect(formatOutcome(report)).toMatch(/^failed: n0 responded to topology .*"topology"/);
  });

  test("a message without a trailing newline", async () => {
    const bin = writeJsNode(
      "if (body.msg_id === 1) process.stdout.write(JSON.stringify({ src: self, dest: src, body }));",
    );
    const report = await testProgram("echo", bin, { rate: 1 }, { workload: { ...echo, timeout: () => 3_000_000 } });
    expect(formatOutcome(report)).toMatch(/^failed: .* without a trailing newline/);
  });
});

test.each(["auto", "real"] as const)(
  "reports a program's exit status and the end of its log (%s clock)",
  async (clock) => {
    expect(
      await testProgram("echo", writeJsNode('console.error("no luck"); process.exit(3);'), {}, { clock }),
    ).toMatchObject({
      verdict: "failed",
      message: "n0 exited with code 3 after “echo”.",
      log: ["no luck"],
    });
    const report = await testProgram(
      "echo",
      writeExecutable("#!/bin/sh\nread -r init\nkill -s TERM $$"),
      {},
      { clock },
    );
    expect(formatOutcome(report)).toBe("failed: n0 was killed by SIGTERM after “init”.");
  },
);
