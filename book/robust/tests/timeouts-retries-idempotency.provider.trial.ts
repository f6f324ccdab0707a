import { trial } from "@fieldbook/trials";
import assert from "node:assert/strict";
import { runCurl, startMockServer } from "../../tests/curl.fixture.ts";
import type { Behavior } from "../../tests/curl.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const statuses = {
  "The provider is healthy": 200,
  "The provider is failing": 503,
  "The provider is throttling us": 429,
};

export default trial({
  tools: ["curl"],
  async run(context) {
    const command = quoteRunbook(context, "a-provider-or-dependency-is-down")("curl -i -m 10 URL");
    let behavior: Behavior = 200;
    const provider = await startMockServer(() => behavior);
    const host = `127.0.0.1:${provider.port}`;
    const probe = async (): Promise<string> => runCurl(command.replace("URL", `http://${host}/status`));
    try {
      for (const [name, status] of Object.entries(statuses)) {
        await context.testCase(name, async () => {
          behavior = status;
          assert.equal(await probe(), String(status));
          return `it prints ${status}`;
        });
      }
      await context.testCase("The provider hangs", async () => {
        behavior = "hang";
        assert.match(await probe(), /timed out after 1\d{4} /u);
        return "it times out after ten seconds";
      });
      await context.testCase("The command only reads", () => {
        assert.deepEqual(
          provider.requests,
          Array.from({ length: 4 }, () => `GET ${host}`),
        );
        return "each run sends one GET";
      });
    } finally {
      await provider.stop();
    }
    await context.testCase("The provider refuses connections", async () => {
      assert.match(await probe(), /Failed to connect/u);
      return "it reports that it couldn't connect";
    });
  },
});
