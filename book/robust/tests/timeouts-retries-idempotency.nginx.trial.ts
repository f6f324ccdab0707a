import assert from "node:assert/strict";
import { createServer } from "node:http";
import { trial } from "@fieldbook/test-servers";
import { withProxy } from "./proxy.fixture.ts";

function expectContained(config: string): Promise<string> {
  let slowRequests = 0;
  const backend = createServer(({ url }, response) => {
    if (url === "/slow") slowRequests += 1;
    else response.end();
  });
  const local = config
    .replaceAll(/10\.0\.0\.\d/gu, "127.0.0.1")
    .replaceAll(/(?<=(?:read|upstream)_timeout )(\d+)s/gu, (_, seconds: string) => `${Number(seconds) * 50}ms`)
    // A zone makes both workers agree on which backends are down.
    .replace("upstream app {", "upstream app { zone app 64k;");
  return withProxy(`${local}\nserver { listen 80; location / { proxy_pass http://app; } }`, backend, async (nginx) => {
    const responses = await Promise.all([nginx.read("/slow"), nginx.read("/slow")]);
    assert.equal(slowRequests, 2, "the slow requests are sent again");
    assert.deepEqual(
      responses.map(({ status }) => status),
      [504, 504],
    );
    const { status } = await nginx.read("/");
    assert.equal(status, 200, `the next, healthy request gets a ${status}`);
    return "each runs once and gets a 504, and the next request succeeds";
  });
}

export default trial({
  tools: ["nginx"],
  async run({ blocks, testCase, control }) {
    const config = blocks["timeouts.conf"]!;
    await testCase("Two requests hang, with the read and retry timeouts divided by 20", () => expectContained(config));
    await control("Without max_fails=0", () => expectContained(config.replaceAll(" max_fails=0", "")));
    await control("Without proxy_next_upstream_timeout", () => expectContained(config.replace(/proxy_next.*/u, "")));
  },
});
