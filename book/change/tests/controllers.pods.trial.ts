/** The API server and the scheduler are real. There are no kubelets, so the test writes what one would report, and serves logs. */
import { createCertificate, Supervisor, waitFor } from "@fieldbook/processes";
import { startKubernetes, trial } from "@fieldbook/test-servers";
import type { TestKubernetes, TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { openShell } from "../../operate/tests/kubectl.fixture.ts";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

const namespace = "shop";
const page = "pods-won-t-start-or-nodes-aren-t-ready";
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
    create,
    setStatus,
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

/** Expects the nodes and the crashing pod to exist. */
async function testLaterSteps(
  cluster: TestKubernetes,
  shell: (script: string) => Promise<string>,
  context: TrialContext,
) {
  const { testCase } = context;
  const run = async (command: string): Promise<string> =>
    shell(
      quoteRunbook(
        context,
        page,
      )(command)
        .replace("POD", "crashing")
        .replace("NAMESPACE", namespace)
        .replace("CONTAINER", "web")
        .replace("NODE", "node-1"),
    );
  const { create, setStatus, runPod } = mockKubelets(cluster);

  await testCase("A crashed container left logs", async () => {
    const kubelet = createServer(createCertificate(), (request, response) => response.end(request.url));
    await once(kubelet.listen(0, "127.0.0.1"), "listening");
    try {
      const addresses = [{ type: "InternalIP", address: "127.0.0.1" }];
      const daemonEndpoints = { kubeletEndpoint: { Port: (kubelet.address() as AddressInfo).port } };
      for (const node of nodes) await setStatus(`node/${node}`, { addresses, daemonEndpoints });
      const request = await run("kubectl logs POD -n NAMESPACE -c CONTAINER --previous");
      assert.equal(request, "/containerLogs/shop/crashing/web?previous=true");
      return "step 4 asks the pod's node for the previous run's logs";
    } finally {
      kubelet.closeAllConnections();
      kubelet.close();
    }
  });
  await testCase("A node is short of disk space, and evicts a pod", async () => {
    await runPod("evicted", "Failed", {});
    await setStatus("pod/evicted", { reason: "Evicted" });
    const conditions = ["Ready", "DiskPressure"].map((type) => ({ type, status: "True" }));
    await setStatus("node/node-1", { conditions });
    assert.match(await run("kubectl get pods -A -o wide"), /^shop +evicted +0\/1 +Evicted /mu);
    assert.match(await run("kubectl describe node NODE"), /DiskPressure +True/u);
    return "step 2 shows Evicted, and step 5 shows DiskPressure";
  });
  await testCase("The namespace's quota is used up", async () => {
    await create("ResourceQuota", "pods", { hard: { pods: "1" } });
    await setStatus("resourcequota/pods", { hard: { pods: "1" }, used: { pods: "1" } });
    await waitFor("the quota is enforced", async () =>
      shell(`kubectl run probe --image=web -n ${namespace} --dry-run=server`).then(
        () => false,
        (error: unknown) => String(error).includes("exceeded quota"),
      ),
    );
    await cluster.kubectl(namespace, ["create", "deployment", "over-quota", "--image=web"]);
    const event = /FailedCreate .*exceeded quota/u;
    await waitFor("the controller reports why", async () => event.test(await run("kubectl get events -n NAMESPACE")));
    assert.doesNotMatch(await run("kubectl get pods -A -o wide"), /over-quota/u);
    return "step 2 shows no pod, and step 6 shows FailedCreate with the quota";
  });
}

async function testCommands(
  cluster: TestKubernetes,
  shell: (script: string) => Promise<string>,
  context: TrialContext,
) {
  const { testCase } = context;
  const quote = quoteRunbook(context, page);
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
    ["A pod is waiting for its container", "creating", "Pending", "ContainerCreating"],
    ["A pod keeps crashing", "crashing", "Running", "CrashLoopBackOff"],
  ] as const) {
    await testCase(name, async () => {
      await kubelets.runPod(pod, phase, { waiting: { reason } });
      assert.match(await listPods(), new RegExp(`^shop +${pod} +0/1 +${reason} `, "mu"));
      assert.match(await describePod(pod), new RegExp(`Reason: +${reason}`, "u"));
      return `steps 2 and 3 show ${reason}`;
    });
  }
  await testLaterSteps(cluster, shell, context);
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
