import { execFile } from "node:child_process";

/** The programs that tests start, each with the arguments that print its version. A missing one counts as a version. */
export const versionCommands: readonly (readonly [program: string, ...args: string[]])[] = [
  ...[
    // The base system. `ls` stands for coreutils, `unshare` for util-linux, and `ldd` for libc.
    ["bash", "curl", "find", "git", "grep", "gzip", "jq", "ldd", "ls", "npm", "ps", "sed", "tar", "unshare"],
    // Compilers and runtimes.
    ["cargo", "g++", "java", "node22", "node26", "python3", "/usr/bin/flask", "/usr/bin/gunicorn", "/usr/bin/python3"],
    // Databases.
    ["etcd", "ibd2sdi", "mariadb", "mariadbd", "memcached", "mysqld", "pg_waldump", "pgbouncer", "postgres", "psql"],
    ["redis-server", "/usr/bin/redis-server", "valkey-server"],
    // Other servers and tools.
    ["actionlint", "envoy", "kafka-topics.sh", "kube-apiserver", "mtail", "otelcol-contrib"],
    ["prometheus", "prometheus-alertmanager", "promtool", "promtool3"],
  ]
    .flat()
    .map((program) => [program, "--version"] as const),
  ...["etcdctl", "go", "k6", "openssl", "pgbackrest"].map((program) => [program, "version"] as const),
  ["dig", "-v"],
  // These packages have no version flag.
  ["dpkg-query", "--show", "dash", "mawk", "postgresql-common"],
  ["ip", "-V"],
  ["kubectl", "version", "--client"],
  ["nginx", "-v"],
  ["unbound", "-V"],
  ["/usr/bin/python3", "-c", "import psycopg; print(psycopg.__version__)"],
];

/** Returns each program's version, or the reason that it didn't start. Some print it on stderr, and others warn there. */
export const readVersions = (commands = versionCommands): Promise<string[]> =>
  Promise.all(
    commands.map(
      ([program, ...args]) =>
        new Promise<string>((resolve) => {
          execFile(program, args, { env: { ...process.env, LC_ALL: "C" } }, (error, stdout, stderr) =>
            resolve(`${program}: ${error?.code ?? 0} ${stdout || stderr}`),
          );
        }),
    ),
  );
