import { expect, it, onTestFinished, vi } from "vitest";
import { buildEnvironment } from "./environment.ts";

const placement = {
  cwd: "/project",
  dir: "/scratch",
  port: 1,
  ports: { postgres: 2, redis: 3, http: 4, smtp: 5 },
  servers: [
    { kind: "postgres", password: "pw" },
    { kind: "redis", password: "" },
  ],
} as const;
const database = "fieldbook:pw@127.0.0.1:2/fieldbook";

it.each([
  ["LISTEN", "$HOST:${PORT}", "127.0.0.1:1"],
  ["DB_HOST", "$DB_HOST:$DB_PORT", "127.0.0.1:2"],
  ["DB_HOST", "db.invalid", "127.0.0.1"],
  ["PORT", "", ""],
  ["DATABASE_URL", "${DATABASE_URL}?pool=2", `postgresql://${database}?pool=2`],
  ["DATABASE_URL", "sqlite:///app.db", `postgresql://${database}`],
  [
    "DSN",
    "postgresql+asyncpg://a:b@db.invalid/c?host=other.invalid&schema=s",
    `postgresql+asyncpg://${database}?schema=s`,
  ],
  ["BROKER", "rediss://:secret@cache.invalid:6380/2", "redis://127.0.0.1:3/2"],
  ["SECRET", "pa$word", "pa$word"],
])("gives the service the right value for %s=%s", (name, value, expected) => {
  expect(buildEnvironment({ [name]: value }, placement)[name]).toBe(expected);
});

it("inherits toolchain paths, but not credentials", () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of ["GEM_HOME", "GEM_HOST_API_KEY", "AWS_SECRET_ACCESS_KEY"]) vi.stubEnv(name, "outer");
  expect(Object.entries(buildEnvironment({}, placement)).filter(([, value]) => value === "outer")).toEqual([
    ["GEM_HOME", "outer"],
  ]);
});

it("adds the proxy and the trust store to the user's Java options", () => {
  const options = buildEnvironment({ JAVA_TOOL_OPTIONS: "-Xmx1g" }, placement)["JAVA_TOOL_OPTIONS"];
  expect(options).toMatch(/^-Xmx1g .*-Dhttps\.proxyPort=4 .*trustStore="\/scratch\//);
});
