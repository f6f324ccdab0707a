import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePort, Supervisor } from "@fieldbook/processes";

export interface Envoy {
  /** Send requests for cluster NAME to `${url}/NAME`. */
  readonly url: string;
  /** Returns a cluster statistic, such as "outlier_detection.ejections_active". */
  stat(cluster: string, name: string): Promise<number>;
  stop(): Promise<void>;
}

const formatAddress = (port: number): string => `{ socket_address: { address: 127.0.0.1, port_value: ${port} } }`;

/** Builds a config with one listener and one cluster per rule set. */
function buildConfig(
  clusters: Readonly<Record<string, string>>,
  servers: readonly number[],
  [admin, listener]: readonly [number, number],
): string {
  const endpoints = servers.map((port) => `{ endpoint: { address: ${formatAddress(port)} } }`).join(", ");
  const routes = Object.keys(clusters).map((name) => `{ match: { path: /${name} }, route: { cluster: ${name} } }`);
  const clusterConfigs = Object.entries(clusters).map(
    ([name, rules]) => `  - name: ${name}
    load_assignment: { cluster_name: ${name}, endpoints: [{ lb_endpoints: [${endpoints}] }] }
${rules.trimEnd().replaceAll(/^/gm, "    ")}`,
  );
  return `admin: { address: ${formatAddress(admin)} }
static_resources:
  listeners:
  - address: ${formatAddress(listener)}
    filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stat_prefix: users
          http_filters:
          - name: envoy.filters.http.router
            typed_config: { "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router }
          route_config: { virtual_hosts: [{ name: all, domains: ["*"], routes: [${routes.join(", ")}] }] }
  clusters:
${clusterConfigs.join("\n")}
`;
}

/**
 * Starts Envoy in front of local servers.
 *
 * @param dir The directory for its config.
 * @param clusters Each cluster's rules, by name, as they'd appear in the cluster definition.
 * @param servers The upstream ports, shared by all clusters.
 */
export async function startEnvoy(
  dir: string,
  clusters: Readonly<Record<string, string>>,
  servers: readonly number[],
): Promise<Envoy> {
  const adminPort = await freePort();
  const listenerPort = await freePort();
  const [admin, url] = [adminPort, listenerPort].map((port) => `http://127.0.0.1:${port}`) as [string, string];
  const file = join(dir, "envoy.yaml");
  writeFileSync(file, buildConfig(clusters, servers, [adminPort, listenerPort]));
  const options = ["--concurrency", "1", "--use-dynamic-base-id", "-l", "error"];
  const supervisor = new Supervisor("envoy");
  const envoy = supervisor.start("envoy", ["-c", file, ...options]);
  const stop = (): Promise<void> => supervisor.close();
  try {
    await envoy.waitUntil("Envoy is ready", async () => (await fetch(`${admin}/ready`)).ok);
  } catch (error) {
    await stop();
    throw error;
  }
  const fetchStat = async (cluster: string, name: string): Promise<number> => {
    const text = await (await fetch(`${admin}/stats?filter=cluster.${cluster}.${name}$`)).text();
    return Number(text.split(": ")[1]);
  };
  return { url, stat: fetchStat, stop };
}
