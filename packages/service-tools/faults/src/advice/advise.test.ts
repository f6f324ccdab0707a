import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { resolveConfig } from "../config/resolve.ts";
import { addAdvice } from "./advise.ts";
import { findPackages } from "./packages.ts";

const [postgres, mysql, redis] = ["postgres://127.0.0.1/a", "mysql://127.0.0.1/a", "redis://127.0.0.1"];
const goBinary = (...modules: string[]) => ({
  shop: `\0path\tshop${modules.map((path) => `\ndep\t${path}\tv1.0.0\th1:x`).join("")}\n`,
  "package.json": '{"dependencies":{"pg":"1","ioredis":"1"}}',
});

async function advise(start: string, address: string, files: Record<string, string>, agent?: string): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-advice-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, "app"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, "app", name), text);
  const text = `start: ${start}\nrequests: GET /\ndependencies:\n  API: ${address}`;
  const config = resolveConfig({ path: join(root, "app", "faults.yaml"), text }, {});
  const caller = {
    packages: await findPackages(config, []),
    dependency: config.dependencies[0]!,
    agent,
    crashed: false,
  };
  return addAdvice({ check: "timeout", result: "failed", summary: "" }, caller).hint!;
}

it.each<[string, string, Record<string, string>, string[], string?]>([
  ["node a.js", postgres, { "../package.json": '{"dependencies":{"pg":"1"}}' }, ["pg"]],
  [
    "node a.js",
    redis,
    { "package.json": '{"dependencies":{"redis":"1"},"devDependencies":{"ioredis":"1"}}' },
    ["node-redis"],
  ],
  ["node a.js", postgres, { "package.json": "{" }, []],
  ["./shop", postgres, goBinary("github.com/lib/pq"), ["lib/pq"]],
  ["./shop", postgres, goBinary("github.com/jackc/pgx/v5", "github.com/lib/pq"), ["pgx", "lib/pq"]],
  ["./shop", redis, goBinary("github.com/redis/go-redis/v9"), ["go-redis"]],
  ["./shop", redis, goBinary(), []],
  [
    "./shop",
    "postgres:pw@tcp(127.0.0.1:1)/a",
    goBinary("github.com/lib/pq", "github.com/go-sql-driver/mysql"),
    ["go-sql-driver/mysql"],
  ],
  ["./shop", "127.0.0.1:9000", goBinary("google.golang.org/grpc"), ["gRPC"], "h2"],
  ["./shop", "127.0.0.1:9000", goBinary(), [], "h2"],
  ["gunicorn a:app", postgres, { "requirements.txt": "# asyncpg\npsycopg[binary]>=3" }, ["psycopg"]],
  ["gunicorn a:app", mysql, { "pyproject.toml": 'dependencies = ["PyMySQL>=1"]' }, ["PyMySQL"]],
  ["gunicorn a:app", postgres, {}, []],
  ["uvicorn a:app", "postgresql+asyncpg://127.0.0.1/a", { "requirements.txt": "psycopg" }, ["asyncpg"]],
  ["uvicorn a:app", "postgresql+pg8000://127.0.0.1/a", { "requirements.txt": "psycopg" }, []],
  ["puma", "mysql2://127.0.0.1/a", { "Gemfile.lock": "  specs:\n    mysql2 (0.5.3)" }, ["the mysql2 gem"]],
  ["./shop", "jdbc:postgresql://127.0.0.1/a", {}, ["PostgreSQL JDBC"]],
  ["./shop", "stub", {}, ["OkHttp"], "okhttp/4.12.0"],
  ["./shop", "{ client: okhttp }", {}, ["OkHttp"], "shop/1"],
  ["gunicorn a:app", "stub", { "requirements.txt": "requests" }, [], "shop/1"],
])("%s, calling %s with %j, gets advice for %j", async (start, address, files, expected, agent) => {
  const hint = await advise(start, address, files, agent);
  expect([...hint.matchAll(/With ([^:]+):/g)].map(([, name]) => name)).toEqual(expected);
  expect(hint.includes("set its client key")).toBe(expected.length === 0);
});
