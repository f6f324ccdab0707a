import assert from "node:assert/strict";
import { trial } from "@fieldbook/test-servers";
import { readRecipe, withUntidyServers } from "../../robust/tests/untidy.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

export default trial({
  tools: ["pg_waldump", "pgbouncer"],
  run: withUntidyServers(async (servers, context) => {
    const quote = quoteRunbook(context, "row-level-security-in-postgresql");
    const server = await servers.create("primary");
    const shop = await servers.addPooler(server);
    const assertBackup = async (role: string): Promise<void> => {
      const { stdout, stderr } = await servers.programs.tryRun(server.port, "pg_dump", server.url(role));
      assert.match(stdout, /^AP1\t42$.*^AP2\t43$/msu, stderr);
    };
    await shop.sql("postgres", readRecipe("row-security.sql"));
    await context.control("a backup without step 2", () => assertBackup("postgres"));
    await context.control("the device lookup without step 3", () => shop.assertHealthy());
    await context.testCase("the policy is undone", async () => {
      const drop = quote("DROP POLICY tenant_restriction ON devices");
      await shop.sql("postgres", drop, `${drop}_42`, `${drop}_other`);
      await shop.assertHealthy();
      return "the lookup works again";
    });
    await context.testCase("all four steps are followed", async () => {
      await server.admin(context.blocks["lookup-role.sql"]!);
      await shop.sql("postgres", readRecipe("row-security.sql"));
      const work = "INSERT INTO devices VALUES ('AP3', 42); SELECT serial FROM devices ORDER BY 1; COMMIT";
      assert.equal(await shop.sql("app", readRecipe("begin.sql"), work), "42\nAP1\nAP3");
      await shop.assertHealthy();
      await assertBackup("mover");
      return "a tenant writes and sees only its own devices, the lookup works, and the backup has both tenants";
    });
  }),
});
