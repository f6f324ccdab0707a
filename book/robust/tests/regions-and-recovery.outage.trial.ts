import { freePort, trial } from "@fieldbook/trials";
import assert from "node:assert/strict";
import { runCurl, startMockServer } from "../../tests/curl.fixture.ts";
import type { Behavior, MockServer } from "../../tests/curl.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const addresses = ["127.0.0.2", "127.0.0.3", "127.0.0.4"];

const cases: Readonly<Record<string, readonly Behavior[]>> = {
  "Every zone is healthy": [200, 200, 200],
  "One zone has no healthy servers": [200, 503, 200],
  "One zone is silent": [200, 200, "hang"],
  "The whole region is silent": ["hang", "hang", "hang"],
};

export default trial({
  tools: ["curl"],
  async run(context) {
    const command = quoteRunbook(context, "a-zone-or-region-is-down")("curl -i -m 5 --connect-to ::ADDRESS: URL");
    const port = await freePort();
    // Nothing listens on this name's own address, so a response can only come from the chosen zone.
    const host = `localhost:${port}`;
    const probe = async (address: string): Promise<string> => {
      const result = await runCurl(command.replace("ADDRESS", address).replace("URL", `http://${host}/`));
      return result.includes("timed out") ? "timeout" : result;
    };
    let behaviors: readonly Behavior[] = [];
    const zones: MockServer[] = [];
    try {
      for (const [index, address] of addresses.entries())
        zones.push(await startMockServer(() => behaviors[index]!, address, port));
      for (const [name, zoneBehaviors] of Object.entries(cases)) {
        await context.testCase(name, async () => {
          behaviors = zoneBehaviors;
          const results = await Promise.all(addresses.map(probe));
          assert.deepEqual(
            results,
            behaviors.map((behavior) => (behavior === "hang" ? "timeout" : String(behavior))),
          );
          return results.join(", ");
        });
      }
      await context.testCase("The command only reads", () => {
        assert.deepEqual(new Set(zones.flatMap(({ requests }) => requests)), new Set([`GET ${host}`]));
        return "each zone gets a GET for the URL's own host name";
      });
    } finally {
      await Promise.all(zones.map(async (zone) => zone.stop()));
    }
  },
});
