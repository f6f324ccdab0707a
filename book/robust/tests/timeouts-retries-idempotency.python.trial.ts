import { runProgram, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { testClient } from "./retrying-client.fixture.ts";
import type { Client, ClientResult } from "./retrying-client.fixture.ts";
import { testTruncatedRejection } from "./timeouts-retries-idempotency.retry-after.fixture.ts";

const shop = (module: string): string => `import json, sys, urllib.parse
from ${module} import send, services

url, options = sys.argv[1], json.loads(sys.argv[2])
payments, key = options.pop("payments"), options.pop("key")
timeouts = {name.replace("totalTimeout", "total_timeout"): ms / 1000 for name, ms in options.items()}
statuses = []
for order in range(payments):
    try:
        statuses.append(send(url, {"amount": 49.9}, key and f"{key}{order}", **timeouts)[0])
    except Exception:
        statuses.append(0)
print(json.dumps({"statuses": statuses, **services.get(urllib.parse.urlsplit(url).netloc, {})}))
`;

const badSettings = `from send import send, services

for options in ({"total_timeout": -1}, {"timeout": 0}, {"attempts": "1"}):
    try:
        send("data:,", {}, "order", **options)
    except (TypeError, ValueError) as error:
        print(type(error).__name__)
print(services)
`;

export default trial({
  tools: ["python3"],
  async run(context) {
    const { dir, blocks } = context;
    const createClient = (module: string): Client => {
      const program = join(dir, `shop_with_${module}.py`);
      writeFileSync(program, shop(module));
      return async (url, options) => {
        const { stdout, stderr } = await runProgram("python3", [program, url, JSON.stringify(options)]);
        if (stdout === "") throw new Error(stderr);
        return JSON.parse(stdout) as ClientResult;
      };
    };
    writeFileSync(join(dir, "unlimited.py"), blocks["send.py"]!.replace('service["tokens"] < 1', "False"));
    await testClient(context, { client: createClient("send"), withoutBudget: createClient("unlimited") });
    await testTruncatedRejection(context, createClient("send"));
    await context.testCase("the caller is already out of time, or a setting is 0 or a string", async () => {
      const { stdout, stderr } = await runProgram("python3", ["-c", badSettings], { cwd: dir });
      assert.equal(stdout, "ValueError\nValueError\nTypeError\n{}\n", stderr);
      return "the call fails without sending the payment or counting a failure against the service";
    });
  },
});
