/** The API server is real. There are no kubelets, so the test writes what one would report. */
import { startKubernetes, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { openShell } from "../../operate/tests/kubectl.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const nodes = ["a", "b", "c"].flatMap((zone) => [1, 2].map((number) => ({ name: `${zone}${number}`, zone })));

const cases: Readonly<Record<string, { readonly down: readonly string[]; readonly zones: readonly string[] }>> = {
  "Every zone is healthy": { down: [], zones: [] },
  "One zone is down": { down: ["b1", "b2"], zones: ["b", "b"] },
  "Nodes fail in different zones": { down: ["a1", "c2"], zones: ["a", "c"] },
};

export default trial({
  tools: ["kubernetes"],
  async run(context) {
    const command = quoteRunbook(
      context,
      "a-zone-or-region-is-down",
    )("kubectl get nodes -L topology.kubernetes.io/zone");
    const cluster = await startKubernetes({ runsPods: false });
    try {
      const shell = await openShell(cluster, context.dir);
      for (const { name, zone } of nodes) {
        const node = {
          apiVersion: "v1",
          kind: "Node",
          metadata: { name, labels: { "topology.kubernetes.io/zone": zone } },
        };
        await cluster.kubectl("default", ["create", "-f", "-"], JSON.stringify(node));
      }
      for (const [title, { down, zones }] of Object.entries(cases)) {
        await context.testCase(title, async () => {
          for (const { name } of nodes) {
            const status = { conditions: [{ type: "Ready", status: down.includes(name) ? "Unknown" : "True" }] };
            await shell(
              `kubectl patch node/${name} --subresource=status --type=merge -p '${JSON.stringify({ status })}'`,
            );
          }
          const rows = (await shell(command)).trim().split("\n").slice(1);
          assert.equal(rows.length, nodes.length);
          const shown = rows.filter((row) => row.includes("NotReady")).map((row) => row.split(" ").at(-1));
          assert.deepEqual(shown, zones);
          return zones.length === 0 ? "every node is Ready" : `the NotReady nodes' zones are ${zones.join(" and ")}`;
        });
      }
    } finally {
      await cluster.stop();
    }
  },
});
