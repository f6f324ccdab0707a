import assert from "node:assert/strict";
import { startKubernetes, trial } from "@fieldbook/test-servers";
import { openShell } from "../../operate/tests/kubectl.fixture.ts";

export default trial({
  tools: ["kubernetes", "bash"],
  async run({ blocks, dir, testCase, control }) {
    const script = blocks["review-token.sh"]!;
    const cluster = await startKubernetes();
    try {
      const shell = await openShell(cluster, dir);
      await shell("kubectl create serviceaccount orders");
      const assertRejected = async (variant: string): Promise<string> => {
        const status = await shell(variant);
        assert.doesNotMatch(status, /"authenticated":true/u, "the token is accepted");
        assert.match(status, /invalid for the target audiences/u);
        return "the token is rejected, although the command succeeds";
      };
      await testCase("the token is for billing", async () => {
        assert.match(await shell(script), /"authenticated":true.*system:serviceaccount:default:orders/u);
        return "it's accepted, and names the caller";
      });
      await testCase("the token is for another service", () => assertRejected(script.replace("=billing", "=search")));
      const withDefaultToken = script.replace(" --audience=billing", "");
      await testCase("the token has the default audience", () => assertRejected(withDefaultToken));
      await control("the same, without audiences", () =>
        assertRejected(withDefaultToken.replace("audiences: [billing]", "")),
      );
    } finally {
      await cluster.stop();
    }
  },
});
