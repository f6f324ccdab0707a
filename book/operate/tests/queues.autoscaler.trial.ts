import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { startKubernetes, trial } from "@fieldbook/test-servers";
import type { TestKubernetes } from "@fieldbook/test-servers";

/** Builds a manifest with twelve replicas, optionally requesting half a core each. */
const buildDeployment = (hasCpuRequest: boolean): string =>
  JSON.stringify({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web" },
    spec: {
      replicas: 12,
      selector: { matchLabels: { app: "web" } },
      template: {
        metadata: { labels: { app: "web" } },
        spec: {
          containers: [
            { name: "web", image: "web", ...(hasCpuRequest && { resources: { requests: { cpu: "500m" } } }) },
          ],
        },
      },
    },
  });

/** Applies a manifest with `replicas`, then without. There's no autoscaler here, so a drop stays visible. */
async function removeReplicas(cluster: TestKubernetes, namespace: string, setsLastApplied: boolean): Promise<string> {
  const withoutReplicas = buildDeployment(true).replace('"replicas":12,', "");
  await cluster.kubectl(namespace, ["create", "namespace", namespace]);
  await cluster.kubectl(namespace, ["apply", "-f", "-"], buildDeployment(true));
  if (setsLastApplied) await cluster.kubectl(namespace, ["apply", "set-last-applied", "-f", "-"], withoutReplicas);
  const count = await cluster.kubectl(
    namespace,
    ["apply", "-f", "-", "-o", "jsonpath={.spec.replicas}"],
    withoutReplicas,
  );
  assert.equal(Number(count), 12, `the deployment drops from 12 pods to ${count}`);
  return "the deployment keeps its 12 pods";
}

export default trial({
  tools: ["kubernetes"],
  async run({ blocks, testCase, control }) {
    const autoscaler = blocks["hpa.yaml"]!;
    const cluster = await startKubernetes();
    const deploy = async (namespace: string, manifest: string, hasCpuRequest: boolean): Promise<void> => {
      await cluster.kubectl(namespace, ["create", "namespace", namespace]);
      cluster.use(namespace, 250);
      await cluster.kubectl(namespace, ["apply", "-f", "-"], buildDeployment(hasCpuRequest));
      await cluster.kubectl(namespace, ["apply", "-f", "-"], manifest);
    };
    const getReplicaCount = async (namespace: string): Promise<number> =>
      Number(await cluster.kubectl(namespace, ["get", "deployment", "web", "-o", "jsonpath={.spec.replicas}"]));
    /** Waits for the desired replica count to reach `expected`, and returns the last count seen. */
    const waitForReplicas = async (namespace: string, expected: number): Promise<number> => {
      for (let attempt = 0; attempt < 60 && (await getReplicaCount(namespace)) !== expected; attempt += 1)
        await sleep(200);
      return getReplicaCount(namespace);
    };
    try {
      const noWindow = autoscaler.replace("stabilizationWindowSeconds: 1800", "stabilizationWindowSeconds: 0");
      assert.notEqual(noWindow, autoscaler);
      await Promise.all([
        deploy("shop", autoscaler, true),
        deploy("no-window", noWindow, true),
        deploy("no-request", autoscaler, false),
      ]);
      await testCase("twelve servers are at 50% utilization", async () => {
        await sleep(3000);
        assert.equal(await getReplicaCount("shop"), 12);
        return "the replica count stays at twelve";
      });
      for (const namespace of ["shop", "no-window", "no-request"]) cluster.use(namespace, 500);
      await testCase("traffic doubles", async () => {
        assert.equal(await waitForReplicas("shop", 24), 24);
        return "it scales up to 24 servers within seconds";
      });
      await control("traffic doubles, but the containers have no CPU request", async () => {
        await sleep(2000);
        assert.equal(
          await getReplicaCount("no-request"),
          24,
          "there are still twelve servers, because utilization is unknown",
        );
      });
      for (const namespace of ["shop", "no-window"]) cluster.use(namespace, 20);
      await testCase("the database is slow, and the servers wait on it with idle CPUs", async () => {
        await sleep(4000);
        assert.equal(await getReplicaCount("shop"), 24);
        return "the autoscaler keeps all 24";
      });
      await control("the same, without the stabilization window", async () => {
        const replicas = await waitForReplicas("no-window", 12);
        assert.equal(replicas, 24, `the autoscaler scaled down to ${replicas} servers`);
      });
      await control("a manifest that sets replicas is applied during the incident", async () => {
        await cluster.kubectl("shop", ["apply", "-f", "-"], buildDeployment(true));
        const replicas = await waitForReplicas("shop", 24);
        assert.equal(replicas, 24, `the deployment was reset to ${replicas} servers and stayed there`);
      });
      await testCase("you follow the alert and raise minReplicas to 24", async () => {
        await cluster.kubectl("no-window", ["patch", "hpa", "web", "-p", '{"spec":{"minReplicas":24}}']);
        assert.equal(await waitForReplicas("no-window", 24), 24);
        return "the servers come back, even though their CPUs are idle";
      });
      await testCase("you remove replicas from the manifest", () => removeReplicas(cluster, "last-applied", true));
      await control("the same, without set-last-applied", () => removeReplicas(cluster, "plain-apply", false));
    } finally {
      await cluster.stop();
    }
  },
});
