import assert from "node:assert/strict";
import { createServer } from "node:http";
import { trial } from "@fieldbook/test-servers";
import { withProxy } from "./proxy.fixture.ts";

const site = "server { listen 80; location / { proxy_pass http://127.0.0.1:8080; } }";

/** Returns the statuses of 400 simultaneous requests from one account, and then of 50 from another. */
function sendBursts(config: string): Promise<{ busy: number[]; other: number[] }> {
  const backend = createServer((_, response) => response.end());
  return withProxy(`${config}\n${site}`, backend, async (nginx) => {
    const send = (account: string, length: number): Promise<number[]> =>
      Promise.all(
        Array.from({ length }, async () => (await nginx.read("/", { headers: { "X-Account": account } })).status),
      );
    return { busy: await send("busy", 400), other: await send("other", 50) };
  });
}

async function expectLimit(config: string): Promise<string> {
  const { busy, other } = await sendBursts(config);
  assert.deepEqual(new Set(other), new Set([200]), "a burst of 50 requests is mostly rejected");
  assert.deepEqual(new Set(busy), new Set([200, 429]));
  assert.ok(busy.filter((status) => status === 200).length >= 100);
  return "at least 100 succeed, the excess gets 429s, and another account is unaffected";
}

export default trial({
  tools: ["nginx"],
  async run({ blocks, testCase, control }) {
    const config = blocks["rate-limit.conf"]!;
    const enforced = config.replace("limit_req_dry_run on;", "");
    await testCase("One account sends 400 requests at once during the dry run", async () => {
      assert.deepEqual(new Set((await sendBursts(config)).busy), new Set([200]));
      return "none is rejected";
    });
    await testCase("The same, without the last line", () => expectLimit(enforced));
    await control("Without a burst", () => expectLimit(enforced.replace(" burst=100 nodelay", "")));
  },
});
