import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { IncomingHttpHeaders, Server, ServerResponse } from "node:http";
import { request } from "node:https";
import type { RequestOptions } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { freePort, runProgram, Supervisor } from "@fieldbook/processes";

/** A Kubernetes control plane with no nodes. Pods are marked running right away, and the test sets their CPU usage. */
export interface TestKubernetes {
  /**
   * Runs `kubectl` in a namespace.
   *
   * @throws Error with its output if it fails
   */
  kubectl(namespace: string, args: readonly string[], input?: string): Promise<string>;
  /** Sets the CPU usage of every pod in the namespace, in millicores. */
  use(namespace: string, milliCpu: number): void;
  stop(): Promise<void>;
}

interface Pod {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly status?: { readonly phase?: string };
}

const token = "trial";
const formatCurrentTime = (): string => new Date().toISOString().replace(/\.\d+/u, "");

const buildApiServerFlags = (dir: string, etcd: string, port: number): readonly string[] => [
  `--etcd-servers=${etcd}`,
  "--bind-address=127.0.0.1",
  "--advertise-address=127.0.0.1",
  `--secure-port=${port}`,
  `--cert-dir=${dir}`,
  "--service-account-issuer=https://kubernetes.default.svc",
  `--service-account-key-file=${join(dir, "accounts.key")}`,
  `--service-account-signing-key-file=${join(dir, "accounts.key")}`,
  `--token-auth-file=${join(dir, "tokens.csv")}`,
  "--authorization-mode=AlwaysAllow",
  "--service-cluster-ip-range=10.0.0.0/24",
  "--endpoint-reconciler-type=none",
  "--disable-admission-plugins=ServiceAccount",
];

/** The autoscaler syncs every second and counts pods as soon as they start. Other settings are the defaults. */
const buildControllerFlags = (kubeconfig: string): readonly string[] => [
  `--kubeconfig=${kubeconfig}`,
  "--controllers=horizontal-pod-autoscaler-controller,deployment-controller,replicaset-controller",
  "--leader-elect=false",
  "--secure-port=0",
  "--kube-api-qps=1000",
  "--kube-api-burst=1000",
  "--horizontal-pod-autoscaler-sync-period=1s",
  "--horizontal-pod-autoscaler-cpu-initialization-period=0s",
  "--horizontal-pod-autoscaler-initial-readiness-delay=0s",
];

/** A minimal client for the API server. */
class Api {
  readonly #port: number;
  readonly #dir: string;
  #ca: Buffer | undefined;

  constructor(port: number, dir: string) {
    this.#port = port;
    this.#dir = dir;
  }

  /** Returns connection options. The certificate is read lazily because the server writes it at startup. */
  options(headers: IncomingHttpHeaders = {}): RequestOptions {
    this.#ca ??= readFileSync(join(this.#dir, "apiserver.crt"));
    const authorized = { ...headers, authorization: `Bearer ${token}` };
    return { host: "127.0.0.1", port: this.#port, ca: this.#ca, headers: authorized };
  }

  async send(method: string, path: string, patch?: unknown): Promise<string> {
    const outgoing = request({ ...this.options({ "content-type": "application/merge-patch+json" }), method, path });
    outgoing.end(patch === undefined ? undefined : JSON.stringify(patch));
    const [upstream] = (await once(outgoing, "response")) as [NodeJS.ReadableStream & { readonly statusCode: number }];
    let text = "";
    for await (const part of upstream) text += String(part);
    if (upstream.statusCode !== 200) throw new Error(`${method} ${path}: ${text}`);
    return text;
  }

  async pods(path: string): Promise<readonly Pod[]> {
    return (JSON.parse(await this.send("GET", path)) as { readonly items: readonly Pod[] }).items;
  }
}

/** Responds with pod usage in the metrics server's format. */
function sendMetrics(response: ServerResponse, pods: readonly Pod[], milliCpu: number): void {
  const containers = [{ name: "web", usage: { cpu: `${milliCpu}m`, memory: "1Mi" } }];
  const items = pods.map(({ metadata: { name, namespace } }) => ({
    metadata: { name, namespace },
    timestamp: formatCurrentTime(),
    window: "30s",
    containers,
  }));
  response.setHeader("content-type", "application/json");
  response.end(JSON.stringify({ kind: "PodMetricsList", apiVersion: "metrics.k8s.io/v1beta1", metadata: {}, items }));
}

/** Starts a proxy in front of the API server that stands in for the missing metrics server. */
async function startProxy(api: Api, cpuUsage: ReadonlyMap<string, number>): Promise<Server> {
  const server = createServer((incoming, response) => {
    const { url = "", method } = incoming;
    const namespace = /^\/apis\/metrics\.k8s\.io\/v1beta1\/namespaces\/([^/]+)\/pods/u.exec(url)?.[1];
    if (namespace !== undefined) {
      api.pods(`/api/v1/namespaces/${namespace}/pods`).then(
        (pods) => sendMetrics(response, pods, cpuUsage.get(namespace) ?? 0),
        () => response.destroy(),
      );
      return;
    }
    const forwarded = request({ ...api.options(incoming.headers), method, path: url }, (upstream) => {
      response.writeHead(upstream.statusCode ?? 502, upstream.headers);
      // A watch may have no events yet, and its client waits for the headers.
      response.flushHeaders();
      upstream.pipe(response);
    });
    forwarded.on("error", () => response.destroy());
    response.on("close", () => forwarded.destroy());
    incoming.pipe(forwarded);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

/** Stands in for the nodes by marking pending pods as running. */
async function runPods(api: Api): Promise<void> {
  const waiting = (await api.pods("/api/v1/pods")).filter(({ status }) => status?.phase === "Pending");
  const conditions = [{ type: "Ready", status: "True", lastTransitionTime: formatCurrentTime() }];
  const status = { phase: "Running", startTime: formatCurrentTime(), conditions };
  await Promise.allSettled(
    waiting.map(async ({ metadata: { name, namespace } }) =>
      api.send("PATCH", `/api/v1/namespaces/${namespace}/pods/${name}/status`, { status }),
    ),
  );
}

function writeKubeconfig(dir: string, proxy: Server): string {
  const server = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const path = join(dir, "kubeconfig");
  const config = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "trial", cluster: { server } }],
    contexts: [{ name: "trial", context: { cluster: "trial", user: "trial" } }],
    users: [{ name: "trial", user: {} }],
    "current-context": "trial",
  };
  writeFileSync(path, JSON.stringify(config));
  return path;
}

/**
 * Starts a control plane, which takes about five seconds.
 *
 * @param options If `runsPods` is false, pods stay pending until the test sets their status.
 */
export async function startKubernetes({ runsPods = true } = {}): Promise<TestKubernetes> {
  const supervisor = new Supervisor("kubernetes");
  const dir = supervisor.dir;
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  writeFileSync(join(dir, "accounts.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  writeFileSync(join(dir, "tokens.csv"), `${token},trial,1,system:masters\n`);

  const [etcd, peer] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
  supervisor.start("etcd", [
    "--data-dir",
    join(dir, "etcd"),
    "--unsafe-no-fsync",
    "--listen-client-urls",
    etcd,
    "--advertise-client-urls",
    etcd,
    "--listen-peer-urls",
    peer,
    "--initial-advertise-peer-urls",
    peer,
    "--initial-cluster",
    `default=${peer}`,
  ]);
  const port = await freePort();
  const apiServer = supervisor.start("kube-apiserver", buildApiServerFlags(dir, etcd, port));
  const api = new Api(port, dir);
  await apiServer.waitUntil("the API server is ready", () => api.send("GET", "/readyz"), { intervalMs: 100 });

  const cpuUsage = new Map<string, number>();
  const proxy = await startProxy(api, cpuUsage);
  const kubeconfig = writeKubeconfig(dir, proxy);
  supervisor.start("kube-controller-manager", buildControllerFlags(kubeconfig));
  const podRunner = runsPods ? setInterval(() => void runPods(api).catch(() => {}), 200) : undefined;
  return {
    kubectl: async (namespace, args, input) => {
      const allArgs = ["--kubeconfig", kubeconfig, "--namespace", namespace, ...args];
      const { exitCode, stdout, stderr } = await runProgram("kubectl", allArgs, {
        ...(input !== undefined && { input }),
      });
      if (exitCode !== 0) throw new Error(`kubectl ${args.join(" ")}: ${stderr}`);
      return stdout;
    },
    use: (namespace, milliCpu) => void cpuUsage.set(namespace, milliCpu),
    stop: async () => {
      clearInterval(podRunner);
      await supervisor.close();
      proxy.closeAllConnections();
      proxy.close();
    },
  };
}
