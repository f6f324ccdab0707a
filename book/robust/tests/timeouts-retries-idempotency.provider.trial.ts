import { trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runCurl, startMockServer } from "../../tests/curl.fixture.ts";
import type { Behavior } from "../../tests/curl.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const statuses = {
  "The provider is healthy": 200,
  "The provider is failing": 503,
  "The provider is throttling us": 429,
};

const page = "a-provider-or-dependency-is-down";
const credentials = "Authorization: Bearer test";

async function testCdn(context: TrialContext): Promise<void> {
  const command = quoteRunbook(context, page)("curl -i -m 10 --connect-to ::ORIGIN: URL");
  const cdn = await startMockServer(() => 502);
  const origin = await startMockServer(() => 200, "127.0.0.2", cdn.port);
  const host = `127.0.0.1:${cdn.port}`;
  try {
    await context.testCase("The CDN is failing, and the origin is healthy", async () => {
      assert.equal(await runCurl(`curl -i http://${host}/`), "502");
      assert.equal(await runCurl(command.replace("ORIGIN", "127.0.0.2").replace("URL", `http://${host}/`)), "200");
      assert.deepEqual(origin.requests, [`GET ${host}`]);
      return "the site returns 502, and step 3 gets 200 with one GET for the site's own host name";
    });
  } finally {
    await Promise.all([cdn.stop(), origin.stop()]);
  }
}

export default trial({
  tools: ["curl"],
  async run(context) {
    const command = quoteRunbook(context, page)("curl -i -m 10 -H @HEADER_FILE URL");
    let behavior: Behavior = 200;
    const provider = await startMockServer(({ authorization }) => (authorization === undefined ? 401 : behavior));
    const host = `127.0.0.1:${provider.port}`;
    const headerFile = join(context.dir, "header");
    const probe = async (header = credentials): Promise<string> => {
      writeFileSync(headerFile, `${header}\n`);
      return runCurl(command.replace("URL", `http://${host}/status`).replace("HEADER_FILE", headerFile));
    };
    try {
      for (const [name, status] of Object.entries(statuses)) {
        await context.testCase(name, async () => {
          behavior = status;
          assert.equal(await probe(), String(status));
          return `it prints ${status}`;
        });
      }
      await context.control("Leaving out the credentials, while the service behind the gateway is down", async () => {
        behavior = 502;
        const status = await probe("Accept: */*");
        assert.equal(status, "502", `it prints ${status}`);
      });
      await context.testCase("The provider hangs", async () => {
        behavior = "hang";
        assert.match(await probe(), /timed out after 1\d{4} /u);
        return "it times out after ten seconds";
      });
      await context.testCase("The provider hangs, and step 2 leaves out the credentials", async () => {
        assert.equal(await probe("Accept: */*"), "401");
        return "the gateway responds on the same network, so the network isn't blamed";
      });
      await context.testCase("The command only reads", () => {
        assert.deepEqual(
          provider.requests,
          Array.from({ length: 6 }, () => `GET ${host}`),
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
    await testCdn(context);
  },
});
