import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import type { Files } from "./manifests.fixture.ts";
import { good, useCheck } from "./manifests.fixture.ts";

const check = useCheck();
const { dir, writeTempFile } = useTempDir();

it.each([
  ["mem_limit: 512m", "passed passed unknown"],
  ['mem_limit: "${MEM:-512}m"', "passed passed unknown"],
  ['mem_limit: "${MEM}"', "passed passed unknown"],
  ["mem_limit: 0", "passed unknown unknown"],
  ["mem_limit: 512", "passed unknown unknown"],
  ['mem_limit: "${MEM:-0}m"', "passed unknown unknown"],
  ['mem_limit: "${MEM:-${DEFAULT-0}}"', "passed unknown unknown"],
  ['deploy: { replicas: "${N:-4}" }', "passed unknown passed"],
  ['deploy: { replicas: "${N}" }', "passed unknown unknown"],
])("reads a Compose service with %s", async (fields, results) => {
  const files = { "compose.yaml": `services: { web: { image: web, healthcheck: { test: ok }, ${fields} } }` };
  expect(await check(files, "compose.yaml")).toBe(results);
});

describe("a Compose override file", () => {
  const compose = `services:
    web: { image: web, ports: [80], healthcheck: { test: ok }, mem_limit: 1g, deploy: { replicas: 2 } }`;
  const withOverride = (services: string): Files => ({
    "compose.yaml": compose,
    "compose.override.yaml": `services: { ${services} }`,
  });

  it.each([
    ["web: { mem_limit: 0 }", "passed unknown passed"],
    ["web: { mem_limit: 0 }, mail: { image: mail }", "passed unknown passed"],
    ["web: { deploy: { resources: { limits: { memory: 0m } } } }", "passed unknown passed"],
    ["web: { mem_limit: !reset null }", "passed unknown passed"],
    ["web: { deploy: !reset {} }", "passed passed unknown"],
    ["web: { deploy: !override { replicas: 3 } }", "passed passed passed"],
    ["web: { mem_limit: !reset null, deploy: { resources: { limits: { memory: 1g } } } }", "passed passed passed"],
    ["web: { mem_limit: !reset null, deploy: { resources: { limits: { memory: 0 } } } }", "passed unknown passed"],
    ["web: { scale: 3, deploy: { replicas: !reset null } }", "passed passed passed"],
    ['web: { deploy: { replicas: "${N:-4}" } }', "passed passed passed"],
    ['web: { deploy: { replicas: "${N}" } }', "passed passed unknown"],
    ['web: { healthcheck: { disable: "yes" } }', "unknown passed passed"],
    ['web: { healthcheck: { disable: "On" } }', "unknown passed passed"],
    ['web: { healthcheck: { disable: "${OFF}" } }', "unknown passed passed"],
    ['web: { healthcheck: { disable: "no" } }', "passed passed passed"],
    ['web: { healthcheck: { test: ["${TEST:-NONE}"] } }', "unknown passed passed"],
    ["web: { healthcheck: { disable: true } }", "unknown passed passed"],
    ["web: { healthcheck: { test: [NONE] } }", "unknown passed passed"],
    ["web: { deploy: { replicas: 1 } }", "passed passed unknown"],
    ["web: { healthcheck: { test: !reset [] } }", "unknown passed passed"],
    ['web: { healthcheck: { disable: "true" } }', "unknown passed passed"],
    ["web: { image: web, healthcheck: { disable: true } }", "unknown unknown unknown"],
    ["web: { image: web, ports: [80], healthcheck: !override {} }", "unknown unknown unknown"],
    ["web: { image: web, healthcheck: !override {} }", "unknown unknown unknown"],
    ["web: { image: web, healthcheck: !reset null }", "unknown unknown unknown"],
    ["web: { image: web, ports: [80], healthcheck: { test: !reset [] } }", "unknown unknown unknown"],
    ['web: { healthcheck: { disable: "${OFF:-true}" } }', "unknown passed passed"],
    ['web: { mem_limit: "${MEM:-0}" }', "passed unknown passed"],
    ['web: { mem_limit: "${MEM:-1g}", healthcheck: { disable: false } }', "passed passed passed"],
    ['web: { healthcheck: { disable: "${OFF:-false}" } }', "passed passed passed"],
    ["web: { healthcheck: { disable: !reset null } }", "passed passed passed"],
    ["web: !reset null", "unknown unknown unknown"],
    ["web: { mem_limit: -1 }", "passed unknown passed"],
    ['web: { deploy: { replicas: "${N:-1}" } }', "passed passed unknown"],
    ["web: { scale: 1 }", "passed passed unknown"],
    ["web: { mem_limit: 2g, healthcheck: { interval: 5s }, deploy: { replicas: 3 } }", "passed passed passed"],
    ["mail: { mem_limit: 0 }", "passed passed passed"],
  ])("with %s", async (services, results) => {
    expect(await check(withOverride(services), "compose*.yaml")).toBe(results);
    expect(await check(withOverride(services))).toBe(results);
  });

  it("removes a limit along with the rest of deploy", async () => {
    const limited = "services: { web: { image: web, deploy: { resources: { limits: { memory: 1g } } } } }";
    const files = { ...withOverride("web: { deploy: !override { replicas: 3 } }"), "compose.yaml": limited };
    expect(await check(files, "compose*.yaml", ["memory-is-limited"])).toBe("unknown");
  });

  it("doesn't affect a Kubernetes workload with the same name", async () => {
    const files = { ...withOverride("web: { mem_limit: 0, scale: 1 }"), "web.yaml": good };
    expect(await check(files, "*.yaml")).toBe("passed passed passed");
  });
});

it("only drafts a service from a skipped file if there are no others", async () => {
  const draft = async (name: string, files: Files): Promise<string> => {
    for (const [path, text] of Object.entries(files)) writeTempFile(join(name, path), text);
    await runFieldbook("ready", "init", join(dir, name));
    return readFileSync(join(dir, name, "fieldbook/fieldbook.yaml"), "utf8");
  };
  const dev = { "compose.dev.yaml": "services: { hot-reload: { build: ., ports: [80] } }" };
  const text = await draft("both", { ...dev, "compose.yaml": "services: { web: { image: web, ports: [80] } }" });
  expect(text.match(/^ {2}[\w-]+:$/gm)).toEqual(["  web:"]);
  expect(text).toContain("# hot-reload: # only a skipped file has it");
  expect(await draft("alone", dev)).toMatch(/^ {2}hot-reload:$/m);
});
