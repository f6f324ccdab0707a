import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { runProgram, trial } from "@fieldbook/test-servers";

const command = fileURLToPath(new URL("../../../packages/cli/bin/fieldbook.mjs", import.meta.url));

export default trial({
  tools: ["node"],
  async run({ blocks, dir, testCase, control }) {
    const [fieldbook, ...args] = blocks["reproduce.sh"]!.trim().split(" ");
    assert.deepEqual([fieldbook, args[0]], ["fieldbook", "run"]);
    const getTraceHash = async (runArgs: readonly string[], options = {}): Promise<string> => {
      const { stdout, stderr } = await runProgram("node", [command, ...runArgs, "--json"], options);
      const hash = /"traceHash": ?"([^"]+)"/.exec(stdout)?.[1];
      assert.ok(hash !== undefined, `no hash in ${stdout}${stderr}`);
      return hash;
    };
    const firstHash = await getTraceHash(args);
    await testCase("running the same command twice", async () => {
      assert.equal(await getTraceHash(args), firstHash);
      return `both runs had the hash ${firstHash}`;
    });
    await testCase("in another directory, time zone, and locale", async () => {
      assert.equal(
        await getTraceHash(args, { cwd: dir, env: { TZ: "Asia/Kolkata", LC_ALL: "de_DE.UTF-8" } }),
        firstHash,
      );
      return "the hash was the same";
    });
    await control("with a different seed", async () => {
      const hash = await getTraceHash([...args.slice(0, -1), "12"]);
      assert.equal(hash, firstHash, `the run had the hash ${hash}`);
    });
  },
});
