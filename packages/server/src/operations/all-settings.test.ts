import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { oldNames } from "../old-settings.ts";
import { allSettings, assertKnownSettings } from "./all-settings.ts";

const resolveRepoPath = (path: string): URL => new URL(`../../../../${path}`, import.meta.url);
const read = (path: string): string => readFileSync(resolveRepoPath(path), "utf8");
const names = allSettings.map(({ name }) => name);

describe("the settings", () => {
  it("match the table in docs/reference/settings.md", () => {
    const rows = read("docs/reference/settings.md")
      .split("\n")
      .filter((line) => /^\| `[A-Z_]+` /.test(line))
      .map((line) => line.replaceAll(/ +/g, " "));
    expect(rows).toEqual(
      allSettings.map(({ name, meaning, fallback }) => `| \`${name}\` | ${meaning} | ${fallback} |`),
    );
  });

  it("include every name used in deploy/", () => {
    const thirdParty = new Set(["POSTGRES_USER", "POSTGRES_DB", "POSTGRES_PASSWORD", "NODE_ENV", "NODE_COMPILE_CACHE"]);
    const matches = readdirSync(resolveRepoPath("deploy")).flatMap((file) => [
      ...read(`deploy/${file}`).matchAll(/\b(?:FIELDBOOK|OTEL|OIDC|DATABASE|POSTGRES|NODE|SMTP|MAIL)_[A-Z_]+\b/g),
    ]);
    const unknown = matches
      .map(([name]) => name)
      .filter((name) => ![...names, ...oldNames].includes(name) && !thirdParty.has(name));
    expect(unknown).toEqual([]);
    expect(matches.length).toBeGreaterThan(8);
  });

  it("are all passed through by Compose, except those that the image fixes or can't use", () => {
    const missing = names.filter((name) => !read("deploy/compose.yaml").includes(`      ${name}: `));
    expect(missing.filter((name) => !name.endsWith("_FILE"))).toEqual([
      "PORT",
      "FIELDBOOK_DATA",
      "FIELDBOOK_ACCEPT_BRANCH",
    ]);
  });

  it("keep their old names in Compose, so that the server can stop at one that wasn't renamed", () => {
    const missing = oldNames.filter((name) => !read("deploy/compose.yaml").includes(`      ${name}: \${${name}:-}\n`));
    // The Compose file has always set the database's URL itself.
    expect(missing.filter((name) => !name.endsWith("_FILE"))).toEqual(["DATABASE_URL"]);
  });

  it("allow every name that a manual shows", () => {
    const cwd = resolveRepoPath("");
    const manuals = globSync(
      ["README.md", "CONTRIBUTING.md", "{bench,packages/*,packages/*/*}/README.md", "docs/**/*.md"],
      { cwd },
    );
    const shown = new Set(manuals.flatMap((path) => read(path).match(/\bFIELDBOOK_[A-Z_]*[A-Z]\b/g) ?? []));
    expect(shown).toContain("FIELDBOOK_TEST_DATABASE_URL");
    for (const name of shown) assertKnownSettings({ [name]: "1" });
  });

  it("allow ten minutes for startup on Kubernetes", () => {
    expect(read("deploy/kubernetes.yaml")).toMatch(
      /startupProbe:\n.*healthz.*\n *periodSeconds: 5\n *failureThreshold: 120/,
    );
  });

  it("are deployed with entry points that exist", () => {
    const paths = readdirSync(resolveRepoPath("deploy")).flatMap(
      (file) => read(`deploy/${file}`).match(/\bpackages\/[\w./-]+\.ts\b/g) ?? [],
    );
    expect(paths.length).toBeGreaterThan(0);
    expect(paths.filter((path) => !existsSync(resolveRepoPath(path)))).toEqual([]);
  });

  it("reject unknown names, except those that Kubernetes sets", () => {
    const valid = { FIELDBOOK_ACCOUNTS: "on", FIELDBOOK_PORT: "tcp://10.0.0.1:80", FIELDBOOK_SERVICE_HOST: "10.0.0.1" };
    expect(() => assertKnownSettings(valid)).not.toThrow();
    expect(() => assertKnownSettings({ ...valid, FIELDBOOK_ACCOUNT: "on" })).toThrow(
      /^FIELDBOOK_ACCOUNT: unknown setting\. Settings: .*FIELDBOOK_ACCOUNTS, /,
    );
  });

  it("use the same V8 and allocator flags in every deployment", () => {
    const [memory] = /"--max-semi.*"/.exec(read("tools/serving/server.mjs")) ?? [];
    const flags = (memory ?? "").replaceAll(/[",]/g, "");
    expect(flags).toMatch(/^--max-semi-space-size=\d+ --heap-growing-percent=\d+ --max-old-space-size=\d+$/);
    expect(read("deploy/fieldbook.service")).toContain(` node ${flags} /`);
    expect(read("tools/serving/server.mjs")).toContain('MALLOC_ARENA_MAX: "1"');
    for (const file of ["fieldbook.service", "Containerfile", "edition.Containerfile"]) {
      expect(read(`deploy/${file}`)).toMatch(/^(?:Environment=|ENV .*)MALLOC_ARENA_MAX=1\b/m);
    }
    expect(read("deploy/edition.Containerfile")).toContain(`["node", ${memory ?? ""}, "node_modules/.bin/fieldbook"`);
    expect(read("deploy/Containerfile")).toContain(`["node", ${memory ?? ""}, "packages/server`);
  });
});
