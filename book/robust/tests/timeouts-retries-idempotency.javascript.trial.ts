import { runProgram, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { testClient } from "./retrying-client.fixture.ts";
import type { Client, ClientResult } from "./retrying-client.fixture.ts";
import { testTruncatedRejection } from "./timeouts-retries-idempotency.retry-after.fixture.ts";

const shop = (file: string): string => `import { send, services } from "./${file}";
const url = process.argv[2];
const { payments, key, ...options } = JSON.parse(process.argv[3]);
const statuses = [];
for (let order = 0; order < payments; order += 1)
  statuses.push(await send(url, { amount: 49.9 }, key ? key + order : undefined, options).then(({ status }) => status, () => 0));
console.log(JSON.stringify({ statuses, ...services[new URL(url).host] }));
`;

export default trial({
  tools: ["node"],
  async run(context) {
    const { dir, blocks } = context;
    const createClient = (file: string): Client => {
      const program = join(dir, `shop-with-${file}`);
      writeFileSync(program, shop(file));
      return async (url, options) => {
        const { stdout, stderr } = await runProgram(process.execPath, [program, url, JSON.stringify(options)]);
        if (stdout === "") throw new Error(stderr);
        return JSON.parse(stdout) as ClientResult;
      };
    };
    writeFileSync(join(dir, "unlimited.mjs"), blocks["send.mjs"]!.replace("service.tokens < 1", "false"));
    await testClient(context, { client: createClient("send.mjs"), withoutBudget: createClient("unlimited.mjs") });
    await testTruncatedRejection(context, createClient("send.mjs"));
    const { send, services } = (await import(pathToFileURL(join(dir, "send.mjs")).href)) as {
      readonly send: (url: string, body: object, key: unknown, options?: object) => Promise<unknown>;
      readonly services: object;
    };
    await context.testCase("the caller is already out of time, or a setting is a string, 0, or NaN", async () => {
      for (const options of [{ totalTimeout: -5 }, { totalTimeout: "3000" }, { timeout: 0 }, { attempts: Number.NaN }])
        await assert.rejects(send("data:,", {}, "order", options), RangeError);
      assert.deepEqual(services, {});
      return "the call fails without sending the payment or counting a failure against the service";
    });
    await context.testCase("the caller forgets to await the key", async () => {
      await assert.rejects(send("data:,", {}, Promise.resolve("order")), /idempotency key as a string/u);
      return "the call fails, instead of giving every payment the key “[object Promise]”";
    });
  },
});
