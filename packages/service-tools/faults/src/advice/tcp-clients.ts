/** The settings that fix database and gRPC clients. After changing a row, confirm it with tools/confirm-client-settings.ts. */
import type { ClientSettings, Fix } from "./client-settings.ts";

const libpqFix: Fix = {
  checks: ["timeout"],
  setting:
    "It has no client-side query timeout. Set `connect_timeout=2`, and guard each query with a 1 s `threading.Timer` that calls `shutdown(SHUT_RDWR)` on a duplicate of the socket in `connection.fileno()`.",
};

const pythonMysqlFix: Fix = {
  checks: ["timeout"],
  setting: "Pass `connect_timeout=1`, `read_timeout=1`, and `write_timeout=1` when connecting.",
};

export const tcpClients: readonly ClientSettings[] = [
  {
    id: "pg",
    name: "pg",
    language: "node",
    protocol: /^postgres/,
    packageNames: ["pg"],
    fixes: [
      {
        checks: ["timeout"],
        setting: "Set `query_timeout: 1000` and `connectionTimeoutMillis: 1000` on the pool.",
      },
      {
        checks: ["half-open"],
        setting:
          "Set `query_timeout: 1000`. If you use `pool.connect()`, call `client.release(true)` after a query times out, or the pool reuses the dead connection.",
      },
      { checks: ["reconnect"], setting: 'Add a `pool.on("error", …)` listener.', forCrash: true },
    ],
  },
  {
    id: "mysql2",
    name: "mysql2",
    language: "node",
    protocol: /^(mysql|mariadb)/,
    packageNames: ["mysql2"],
    fixes: [
      {
        checks: ["timeout", "half-open"],
        setting:
          "Set `connectTimeout: 1000` on the pool, and pass `{ sql, timeout: 1000 }` to every query. After a timeout, call `connection.destroy()`, or the pool reuses the dead connection.",
      },
    ],
  },
  {
    id: "ioredis",
    name: "ioredis",
    language: "node",
    protocol: /^redis/,
    packageNames: ["ioredis"],
    fixes: [
      {
        checks: ["timeout", "fallback"],
        setting:
          "Set `commandTimeout: 1000`, which also covers commands queued while it's disconnected. Leave it off connections that block, such as a queue worker's.",
      },
      { checks: ["half-open"], setting: "Set `socketTimeout: 1000`, or longer than your longest blocking command." },
    ],
  },
  {
    id: "node-redis",
    name: "node-redis",
    language: "node",
    protocol: /^redis/,
    packageNames: ["redis", "@redis/client"],
    fixes: [
      {
        checks: ["timeout", "half-open"],
        setting:
          "Race each command against a 1 s timer with `Promise.race`. When the timer wins, call `client.destroy()` and connect a new client.",
      },
      { checks: ["reconnect"], setting: 'Add a `client.on("error", …)` listener.', forCrash: true },
    ],
  },
  {
    id: "asyncpg",
    name: "asyncpg",
    language: "python",
    protocol: /^postgres/,
    packageNames: ["asyncpg"],
    scheme: "postgresql+asyncpg",
    fixes: [
      {
        checks: ["timeout"],
        setting: "Pass `timeout=0.5` and `command_timeout=0.5` when connecting (`connect_args` in SQLAlchemy).",
      },
    ],
  },
  {
    id: "psycopg",
    name: "psycopg",
    language: "python",
    protocol: /^postgres/,
    packageNames: ["psycopg", "psycopg-binary"],
    scheme: "postgresql+psycopg",
    fixes: [libpqFix],
  },
  {
    id: "psycopg2",
    name: "psycopg2",
    language: "python",
    protocol: /^postgres/,
    packageNames: ["psycopg2", "psycopg2-binary"],
    scheme: "postgresql+psycopg2",
    fixes: [libpqFix],
  },
  {
    id: "pymysql",
    name: "PyMySQL",
    language: "python",
    protocol: /^(mysql|mariadb)/,
    packageNames: ["pymysql"],
    scheme: "mysql+pymysql",
    fixes: [pythonMysqlFix],
  },
  {
    id: "mysqlclient",
    name: "mysqlclient",
    language: "python",
    protocol: /^(mysql|mariadb)/,
    packageNames: ["mysqlclient"],
    scheme: "mysql+mysqldb",
    fixes: [pythonMysqlFix],
  },
  {
    id: "redis-py",
    name: "redis-py",
    language: "python",
    protocol: /^redis/,
    packageNames: ["redis"],
    fixes: [{ checks: ["timeout"], setting: "Set `socket_timeout=1` and `retry=Retry(NoBackoff(), 0)`." }],
  },
  {
    id: "pgx",
    name: "pgx",
    language: "go",
    protocol: /^postgres/,
    packageNames: ["github.com/jackc/pgx"],
    fixes: [
      {
        checks: ["timeout"],
        setting: "Pass a context from `context.WithTimeout` to every query, such as `QueryRowContext`.",
      },
    ],
  },
  {
    id: "lib-pq",
    name: "lib/pq",
    language: "go",
    protocol: /^postgres/,
    packageNames: ["github.com/lib/pq"],
    fixes: [
      {
        checks: ["timeout"],
        setting:
          "A context doesn't interrupt a query to a frozen server. Give the `pq.Connector` a `Dialer` whose connections call `SetReadDeadline` 500 ms ahead before each `Read`.",
      },
    ],
  },
  {
    id: "go-mysql",
    name: "go-sql-driver/mysql",
    language: "go",
    protocol: /^(mysql|mariadb)/,
    packageNames: ["github.com/go-sql-driver/mysql"],
    fixes: [
      {
        checks: ["timeout"],
        setting: "Pass a context from `context.WithTimeout` to every query, such as `QueryRowContext`.",
      },
    ],
  },
  {
    id: "go-redis",
    name: "go-redis",
    language: "go",
    protocol: /^redis/,
    packageNames: ["github.com/redis/go-redis"],
    fixes: [
      {
        checks: ["timeout"],
        setting: "Set `ContextTimeoutEnabled: true`, and pass a context from `context.WithTimeout` to every command.",
      },
    ],
  },
  {
    id: "grpc-go",
    name: "gRPC",
    language: "go",
    protocol: /^h2$/,
    packageNames: ["google.golang.org/grpc"],
    fixes: [
      { checks: ["timeout"], setting: "Pass a context from `context.WithTimeout` to every call." },
      {
        checks: ["half-open"],
        setting:
          "Set `grpc.WithKeepaliveParams` with a `Time` of 10 s and a `Timeout` of 2 s. The server has to permit pings that often.",
      },
    ],
  },
  {
    id: "pgjdbc",
    name: "PostgreSQL JDBC",
    language: "java",
    protocol: /^postgres/,
    packageNames: ["postgresql"],
    scheme: "jdbc:postgresql",
    fixes: [
      {
        checks: ["timeout"],
        setting:
          "Set the driver's `socketTimeout=1`, in seconds. In HikariCP, also set `connectionTimeout=1000` and `validationTimeout=250`.",
      },
    ],
  },
  {
    id: "connector-j",
    name: "MySQL Connector/J",
    language: "java",
    protocol: /^mysql/,
    packageNames: ["mysql-connector-j", "mysql-connector-java"],
    scheme: "jdbc:mysql",
    fixes: [
      {
        checks: ["timeout"],
        setting:
          "Set the driver's `socketTimeout=1000`, in milliseconds. In HikariCP, also set `connectionTimeout=1000` and `validationTimeout=250`.",
      },
    ],
  },
  {
    id: "mysql2-ruby",
    name: "the mysql2 gem",
    language: "ruby",
    protocol: /^(mysql|mariadb)/,
    packageNames: ["mysql2"],
    fixes: [
      { checks: ["timeout"], setting: "Set `read_timeout`, `write_timeout`, and `connect_timeout` to 1, in seconds." },
    ],
  },
];
