/** The API server and the scheduler are real. There are no kubelets, so the test writes what one would report. */
import { Supervisor, waitFor } from "@fieldbook/harness";
import { startKubernetes, trial } from "@fieldbook/trials";
import type { TestKubernetes, TrialContext } from "@fieldbook/trials";
import assert from "node:assert/strict";
import { join } from "node:path";
import { openShell } from "../../operate/tests/kubectl.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const namespace = "shop";
const nodes = ["node-1", "node-2", "node-3"];

function mockKubelets(cluster: TestKubernetes) {
  const kubectl = async (...args: string[]): Promise<string> => cluster.kubectl(namespace, args);
  const create = async (kind: string, name: string, spec: object): Promise<string> =>
    cluster.kubectl(
      namespace,
      ["create", "-f", "-"],
      JSON.stringify({ apiVersion: "v1", kind, metadata: { name }, spec }),
    );
  const setStatus = async (object: string, status: object): Promise<string> =>
    kubectl("patch", object, "--subresource=status", "--type=merge", "-p", JSON.stringify({ status }));
  const setReady = async (node: string, status: "True" | "Unknown"): Promise<string> =>
    setStatus(`node/${node}`, { allocatable: { cpu: "2", pods: "10" }, conditions: [{ type: "Ready", status }] });
  const createPod = async (name: string, cpu: string): Promise<string> =>
    create("Pod", name, { containers: [{ name: "web", image: "web", resources: { requests: { cpu } } }] });
  return {
    setReady,
    createPod,
    async addNode(node: string): Promise<void> {
      await create("Node", node, {});
      await setReady(node, "True");
      await kubectl("taint", "node", node, "node.kubernetes.io/not-ready-");
    },
    /** Waits for the scheduler to place a new pod, and then reports its container's state. */
    async runPod(name: string, phase: string, state: object): Promise<void> {
      await createPod(name, "100m");
      await kubectl("wait", `pod/${name}`, "--for=condition=PodScheduled", "--timeout=60s");
      const container = { name: "web", image: "web", imageID: "", restartCount: 0, ready: "running" in state, state };
      await setStatus(`pod/${name}`, { phase, containerStatuses: [container] });
    },
  };
}

async function testCommands(
  cluster: TestKubernetes,
  shell: (script: string) => Promise<string>,
  context: TrialContext,
) {
  const { testCase } = context;
  const quote = quoteRunbook(context, "pods-won-t-start-or-nodes-aren-t-ready");
  const listNodeStatuses = async () => (await shell(quote("kubectl get nodes"))).match(/(?<=^node-\d +)\w+/gmu);
  const listPods = async (): Promise<string> => shell(quote("kubectl get pods -A -o wide"));
  const describePod = async (pod: string): Promise<string> =>
    shell(quote("kubectl describe pod POD -n NAMESPACE").replace("POD", pod).replace("NAMESPACE", namespace));
  const kubelets = mockKubelets(cluster);
  await cluster.kubectl("default", ["create", "namespace", namespace]);
  for (const node of nodes) await kubelets.addNode(node);

  await testCase("The cluster is healthy", async () => {
    await kubelets.runPod("healthy", "Running", { running: {} });
    assert.deepEqual(await listNodeStatuses(), ["Ready", "Ready", "Ready"]);
    assert.match(await listPods(), /^shop +healthy +1\/1 +Running .* node-\d/mu);
    assert.doesNotMatch(await describePod("healthy"), /Failed|BackOff/u);
    return "every node is Ready, and the pod is Running";
  });
  await testCase("No node has room for a pod", async () => {
    await kubelets.createPod("large", "4");
    const event = /FailedScheduling .* 0\/3 nodes are available: 3 Insufficient cpu/u;
    await waitFor("the scheduler reports why", async () => event.test(await describePod("large")));
    assert.match(await listPods(), /^shop +large +0\/1 +Pending /mu);
    return "it's Pending, and its FailedScheduling event says Insufficient cpu";
  });
  for (const [name, pod, phase, reason] of [
    ["A pod's image can't be pulled", "no-image", "Pending", "ImagePullBackOff"],
    ["A pod keeps crashing", "crashing", "Running", "CrashLoopBackOff"],
  ] as const) {
    await testCase(name, async () => {
      await kubelets.runPod(pod, phase, { waiting: { reason } });
      assert.match(await listPods(), new RegExp(`^shop +${pod} +0/1 +${reason} `, "mu"));
      assert.match(await describePod(pod), new RegExp(`Reason: +${reason}`, "u"));
      return `steps 2 and 3 show ${reason}`;
    });
  }
  await testCase("One node stops reporting, and then another", async () => {
    await kubelets.setReady("node-2", "Unknown");
    assert.deepEqual(await listNodeStatuses(), ["Ready", "NotReady", "Ready"]);
    await kubelets.setReady("node-3", "Unknown");
    assert.deepEqual(await listNodeStatuses(), ["Ready", "NotReady", "NotReady"]);
    return "step 1 shows those nodes as NotReady";
  });
}

export default trial({
  tools: ["kubernetes"],
  async run(context) {
    const cluster = await startKubernetes({ runsPods: false });
    const supervisor = new Supervisor("scheduler");
    try {
      const shell = await openShell(cluster, context.dir);
      const kubeconfig = join(context.dir, "kubeconfig");
      supervisor.start("kube-scheduler", [`--kubeconfig=${kubeconfig}`, "--leader-elect=false", "--secure-port=0"]);
      await testCommands(cluster, shell, context);
    } finally {
      await supervisor.close();
      await cluster.stop();
    }
  },
});
