import assert from "node:assert/strict";
import { join } from "node:path";
import { Supervisor } from "@fieldbook/processes";
import { freePort, runProgram, trial } from "@fieldbook/test-servers";

type Shell = (script: string) => Promise<string>;

async function expectOneRebuild(shell: Shell, script: string): Promise<string> {
  await shell("redis-cli DEL rebuild:product:42");
  const replies = await Promise.all(Array.from({ length: 10 }, () => shell(script)));
  const winners = replies.filter((reply) => reply === "OK").length;
  assert.equal(winners, 1, `${winners} clients get the lock`);
  assert.ok(Number(await shell("redis-cli PTTL rebuild:product:42")) > 0);
  return "one gets it, and it's set to expire";
}

async function expectEviction(shell: Shell): Promise<string> {
  await shell("redis-cli FLUSHALL");
  const replies = await shell("seq -f 'SETRANGE page:%g 100000 x' 200 | redis-cli");
  assert.doesNotMatch(replies, /OOM/u, "writes fail with an OOM error");
  assert.deepEqual(new Set(replies.split("\n")), new Set(["100001"]));
  assert.ok(Number(await shell("redis-cli DBSIZE")) < 100);
  return "every write succeeds, and keys are evicted even though they have no TTL";
}

export default trial({
  tools: ["redis"],
  async run({ blocks, dir, testCase, control }) {
    const port = String(await freePort());
    const supervisor = new Supervisor("redis");
    const flags = ["--bind", "127.0.0.1", "--port", port, "--save", ""];
    const server = supervisor.start("redis-server", [join(dir, "redis-cache.conf"), ...flags]);
    const shell: Shell = async (script) =>
      (
        await runProgram("sh", ["-c", script.replaceAll("redis-cli", `redis-cli -h 127.0.0.1 -p ${port}`)])
      ).stdout.trim();
    try {
      await server.waitUntil("Redis responds", async () => (await shell("redis-cli PING")) === "PONG");
      const lock = blocks["rebuild-lock.sh"]!;
      await testCase("Ten clients race for the rebuild lock", () => expectOneRebuild(shell, lock));
      await control("Without NX", () => expectOneRebuild(shell, lock.replace(" NX", "")));
      assert.equal(await shell("redis-cli CONFIG GET maxmemory"), `maxmemory\n${2 * 1024 ** 3}`);
      await shell("redis-cli CONFIG SET maxmemory 5mb");
      await testCase("We write 20 MB, with the limit lowered to 5 MB", () => expectEviction(shell));
      await shell("redis-cli CONFIG SET maxmemory-policy noeviction");
      await control("With the default policy, noeviction", () => expectEviction(shell));
    } finally {
      await supervisor.close();
    }
  },
});
