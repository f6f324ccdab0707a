import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "@fieldbook/test-servers";
import type { TestKubernetes } from "@fieldbook/test-servers";

/** Returns a function that runs a Bash script against the test cluster, and returns its output or throws. */
export async function openShell(cluster: TestKubernetes, dir: string): Promise<(script: string) => Promise<string>> {
  const env = { KUBECONFIG: join(dir, "kubeconfig"), KUBECACHEDIR: join(dir, "cache") };
  writeFileSync(env.KUBECONFIG, await cluster.kubectl("default", ["config", "view", "--raw"]));
  return async (script) => {
    const { exitCode, stdout, stderr } = await runProgram("bash", ["-ec", script], { env });
    if (exitCode !== 0) throw new Error(stderr);
    return stdout;
  };
}
