import { spawnSync } from "node:child_process";
import { readPostgresVersion } from "./start-postgres.ts";

interface Tool {
  /** The command that prints the version. */
  readonly command: readonly [string, ...string[]];
  /** Another program that the same tests need. */
  readonly alsoNeeds?: string;
  /** The display name. */
  readonly title: string;
  /** Completes the sentence "Install …". */
  readonly install: string;
}

/** External programs that tests may need but that may not be installed. */
const tools = {
  actionlint: {
    command: ["actionlint", "-version"],
    title: "actionlint",
    install: "the actionlint package from conda-forge",
  },
  alertmanager: {
    command: ["prometheus-alertmanager", "--version"],
    title: "Alertmanager",
    install: "the prometheus-alertmanager package from Debian",
  },
  bash: { command: ["bash", "--version"], title: "Bash", install: "it with your package manager" },
  cargo: { command: ["cargo", "--version"], title: "Rust", install: "it from https://rustup.rs" },
  curl: { command: ["curl", "--version"], title: "curl", install: "it with your package manager" },
  dig: { command: ["dig", "-v"], title: "dig", install: "the bind9-dnsutils package from Debian" },
  envoy: {
    command: ["envoy", "--version"],
    title: "Envoy",
    install: "it from https://www.envoyproxy.io/docs/envoy/latest/start/install",
  },
  etcd: {
    command: ["etcd", "--version"],
    alsoNeeds: "etcdctl",
    title: "etcd",
    install: "the etcd-server and etcd-client packages from Debian",
  },
  git: { command: ["git", "--version"], title: "Git", install: "it with your package manager" },
  go: { command: ["go", "version"], title: "Go", install: "it from https://go.dev/dl/" },
  helm: { command: ["helm", "version"], title: "Helm", install: "the kubernetes-helm package from conda-forge" },
  k6: { command: ["k6", "version"], title: "k6", install: "the k6 package from conda-forge" },
  kafka: {
    command: ["kafka-topics.sh", "--version"],
    title: "Kafka",
    install: "it from https://kafka.apache.org/downloads, and add its bin directory to PATH",
  },
  kubernetes: {
    command: ["kube-apiserver", "--version"],
    alsoNeeds: "etcd",
    title: "Kubernetes",
    install: "the kubernetes-server, kubernetes-client, and etcd packages from conda-forge",
  },
  kustomize: {
    command: ["kustomize", "version"],
    title: "Kustomize",
    install: "the kustomize package from conda-forge",
  },
  mtail: { command: ["mtail", "--version"], title: "mtail", install: "the mtail package from Debian" },
  nginx: { command: ["nginx", "-v"], title: "nginx", install: "the nginx-light package from Debian" },
  "otelcol-contrib": {
    command: ["otelcol-contrib", "--version"],
    title: "OpenTelemetry Collector",
    install: "it from https://opentelemetry.io/docs/collector/install/",
  },
  pg_waldump: {
    command: ["pg_waldump", "--version"],
    title: "PostgreSQL",
    install: "the postgresql package from Debian, and add this to PATH: /usr/lib/postgresql/*/bin",
  },
  pgbackrest: {
    command: ["pgbackrest", "version"],
    title: "pgBackRest",
    install: "the pgbackrest package from Debian",
  },
  pgbouncer: { command: ["pgbouncer", "--version"], title: "PgBouncer", install: "the pgbouncer package from Debian" },
  prometheus: {
    command: ["prometheus", "--version"],
    title: "Prometheus",
    install: "the prometheus package from Debian",
  },
  promtool: { command: ["promtool", "--version"], title: "promtool", install: "the prometheus package from Debian" },
  promtool3: {
    command: ["promtool3", "--version"],
    title: "promtool",
    install: "promtool from Prometheus 3, and add it to PATH as promtool3",
  },
  psql: { command: ["psql", "--version"], title: "psql", install: "the postgresql-client package from Debian" },
  python3: { command: ["python3", "--version"], title: "Python", install: "it with your package manager" },
  redis: { command: ["redis-server", "--version"], title: "Redis", install: "the redis-server package from Debian" },
  unbound: { command: ["unbound", "-V"], title: "Unbound", install: "the unbound package from Debian" },
} satisfies Readonly<Record<string, Tool>>;

/** `node` and `postgresql` are always available. */
export type ToolName = keyof typeof tools | "node" | "postgresql";

const versions = new Map<ToolName, string | undefined>();

function findVersion(name: ToolName): string | undefined {
  if (name === "node") return `Node.js ${process.versions.node}`;
  if (name === "postgresql") return `PostgreSQL ${readPostgresVersion()}`;
  const { command, title, alsoNeeds }: Tool = tools[name];
  if (alsoNeeds !== undefined && spawnSync(alsoNeeds, ["--help"]).error !== undefined) return undefined;
  const [program, ...args] = command;
  const { error, stdout, stderr } = spawnSync(program, args, { encoding: "utf8" });
  if (error !== undefined) return undefined;
  const version = /\d+(?:\.\d+)+/.exec(`${stdout}${stderr}`);
  return version === null ? title : `${title} ${version[0]}`;
}

/** Returns a name and version such as "nginx 1.22.1", or `undefined` if the program isn't installed. */
export function getToolVersion(name: ToolName): string | undefined {
  if (!versions.has(name)) versions.set(name, findVersion(name));
  return versions.get(name);
}

/** Describes the first missing program and how to install it. Returns `undefined` if none is missing. */
export function describeMissingTool(names: readonly ToolName[]): string | undefined {
  const name = names.find((candidate) => getToolVersion(candidate) === undefined);
  return name === undefined || name === "node" || name === "postgresql"
    ? undefined
    : `${tools[name].title} isn't installed. Install ${tools[name].install}`;
}
