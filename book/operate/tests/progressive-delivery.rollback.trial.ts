import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "@fieldbook/processes";
import { startKubernetes, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { openShell } from "./kubectl.fixture.ts";

type Shell = Awaited<ReturnType<typeof openShell>>;

const replicas = 12;
/** Replaces one pod at a time, slowly enough to interrupt. */
const slowRollout = { minReadySeconds: 2, strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } };

async function countPods(shell: Shell, image: string): Promise<number> {
  const images = await shell("kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}'");
  return images.split(" ").filter((name) => name === image).length;
}

/** Recreates the Deployment, and returns once a bad release has reached two pods. */
async function startBadRollout(shell: Shell): Promise<void> {
  // This control plane has no garbage collector.
  await shell(`kubectl delete deployments,replicasets,pods --all
    kubectl create deployment web --image=web:good --replicas=${replicas}
    kubectl rollout status deployment/web
    kubectl patch deployment/web -p '${JSON.stringify({ spec: slowRollout })}'
    kubectl set image deployment/web web=web:bad`);
  await waitFor("two pods run the bad version", async () => (await countPods(shell, "web:bad")) >= 2);
}

async function testRolloutInProgress(shell: Shell, { blocks, testCase, control }: TrialContext): Promise<void> {
  const script = blocks["roll-back.sh"]!;
  const assertHalted = async (): Promise<string> => {
    const count = await countPods(shell, "web:bad");
    const result = `${count} of ${replicas} pods run the bad version`;
    assert.ok(count <= replicas / 2, result);
    return result;
  };
  const assertPaused = async (): Promise<void> =>
    assert.equal(await shell("kubectl get deployment/web -o jsonpath='{.spec.paused}'"), "true");

  await startBadRollout(shell);
  const start = performance.now();
  await shell("kubectl rollout status deployment/web");
  const rolloutMs = performance.now() - start;
  await control("halting only the pipeline, two pods into a rollout", async () => {
    await assertHalted();
  });

  await startBadRollout(shell);
  await testCase("pausing two pods into a rollout, and waiting just as long", async () => {
    await shell("kubectl rollout pause deployment/web");
    await sleep(rolloutMs);
    return assertHalted();
  });
  await testCase("GOOD is unset or names no revision, while the rollout is paused", async () => {
    await assert.rejects(shell(script), /GOOD/u);
    await assertPaused();
    await assert.rejects(shell(`GOOD=99\n${script}`), /unable to find the specified revision/u);
    await assertPaused();
    return "it stays paused";
  });
  await testCase("rolling back the paused rollout", async () => {
    await shell(`GOOD=1\n${script}`);
    assert.deepEqual([await countPods(shell, "web:good"), await countPods(shell, "web:bad")], [replicas, 0]);
    return `all ${replicas} pods run the good version`;
  });
  await testCase("GOOD names the bad revision by mistake", async () => {
    await startBadRollout(shell);
    await shell("kubectl rollout pause deployment/web");
    assert.match(await shell(`GOOD=2\n${script}`), /successfully rolled out/u);
    assert.equal(await countPods(shell, "web:bad"), replicas);
    return `it reports success, and all ${replicas} pods run the bad version`;
  });
  await testCase("applying a fix to a paused rollout, and then resuming", async () => {
    await startBadRollout(shell);
    await shell("kubectl rollout pause deployment/web; kubectl set image deployment/web web=web:fixed");
    await sleep(3000);
    assert.equal(await countPods(shell, "web:fixed"), 0);
    await shell("kubectl rollout resume deployment/web");
    await waitFor("a pod runs the fix", async () => (await countPods(shell, "web:fixed")) > 0);
    return "the fix only starts rolling out after the resume";
  });
}

export default trial({
  tools: ["kubernetes", "bash"],
  async run(context) {
    const { blocks, dir, testCase, control } = context;
    const script = blocks["roll-back.sh"]!;
    const cluster = await startKubernetes();
    try {
      const shell = await openShell(cluster, dir);
      const deploy = (change: string): Promise<string> =>
        shell(`kubectl ${change}; kubectl rollout status deployment/web`);
      const assertGoodImage = async (): Promise<string> => {
        const image = await shell("kubectl get deployment/web -o jsonpath='{.spec.template.spec.containers[0].image}'");
        const result = `the Deployment's image is ${image}`;
        assert.equal(image, "web:good", result);
        return result;
      };
      await deploy("create deployment web --image=web:good");
      await deploy("set image deployment/web web=web:bad");
      await deploy("set env deployment/web WORKERS=2");
      await control("a plain undo, after a bad release and a mitigation", async () => {
        await deploy("rollout undo deployment/web");
        await assertGoodImage();
      });
      await testCase("GOOD isn't set", async () => {
        await assert.rejects(shell(script), /GOOD/u);
        return "it stops before the undo";
      });
      await testCase("GOOD names the revision before the bad release", async () => {
        await shell(`GOOD=1\n${script}`);
        return assertGoodImage();
      });
      await testCase("an undo by itself, while the Deployment is paused", async () => {
        await shell("kubectl rollout pause deployment/web");
        await assert.rejects(shell("kubectl rollout undo deployment/web"), /cannot rollback a paused deployment/u);
        return "the undo is rejected";
      });
      await testRolloutInProgress(shell, context);
    } finally {
      await cluster.stop();
    }
  },
});
