import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

const runDelivery = (...args: readonly string[]) => runFieldbook("delivery", ...args);

const repository = join(dir, "shop");

function runGit(args: readonly string[], date = "2026-09-01T08:00:00Z"): string {
  const person = { GIT_AUTHOR_NAME: "A", GIT_AUTHOR_EMAIL: "a@shop.example", GIT_COMMITTER_NAME: "A" };
  const env = {
    ...process.env,
    // Ignore the developer's config, which may sign every commit.
    GIT_CONFIG_GLOBAL: "/dev/null",
    ...person,
    GIT_COMMITTER_EMAIL: "a@shop.example",
    GIT_AUTHOR_DATE: date,
    GIT_COMMITTER_DATE: date,
  };
  const { stdout, stderr, status } = spawnSync("git", ["-C", repository, ...args], { env, encoding: "utf8" });
  if (status !== 0) throw new Error(stderr);
  return stdout.trim();
}

const commit = (subject: string, date: string): string => {
  runGit(["commit", "--quiet", "--allow-empty", "-m", subject], date);
  return runGit(["rev-parse", "HEAD"]);
};

mkdirSync(repository);
runGit(["init", "--quiet", "--initial-branch=main"]);

describe("fieldbook delivery", () => {
  it("explains what's missing if there's no history", async () => {
    expect(await runDelivery("--repo", repository)).toMatchObject({
      code: 2,
      err: expect.stringContaining("has no commits yet") as string,
    });
    expect(await runDelivery("--repo", dir)).toMatchObject({
      code: 2,
      err: expect.stringContaining("it isn't a Git repository") as string,
    });
    expect((await runDelivery("--repo", join(dir, "nowhere"))).err).toContain("No such file or directory");
  });

  it("falls back to version tags and says so", async () => {
    commit("first", "2026-09-01T08:00:00Z");
    expect((await runDelivery("--repo", repository)).err).toContain(
      "has no version tags, so there are no deployment times",
    );
    for (const [version, day] of [
      ["1.0.0", "02"],
      ["1.1a2", "08"],
      ["1.1.0", "09"],
      ["1.2.0", "16"],
    ] as const) {
      commit(`change for ${version}`, `2026-09-${day}T08:00:00Z`);
      runGit(["tag", `v${version}`]);
    }
    const { code, out } = await runDelivery("--repo", repository);
    expect(code).toBe(0);
    expect(out).toContain("3 deployments");
    expect(out).toContain("version tags are used instead");
    expect(out).toContain("Not counted: the pre-release v1.1a2.");
    const countWith = async (...args: string[]) =>
      /tags: .*/.exec((await runDelivery("--repo", repository, ...args)).out)![0];
    expect(await countWith("--tags", "v1.1*")).toContain("1 deployed, 1 pre-release (v1.1a2)");
    expect(await countWith("--tags", "v1.1*", "--pre-releases")).toContain("2 deployed");
    expect(await countWith("--tags", "*")).toContain("4 deployed");
  });

  it("gives the same metrics for any order, time zone, or format, and never prints author names", async () => {
    const [first, second, third] = ["v1.0.0", "v1.1.0", "v1.2.0"].map((tag) => runGit(["rev-parse", tag]));
    const clean = writeTempFile(
      "clean.jsonl",
      `{"at":"2026-09-02T10:00:00Z","commit":"${first!}"}
{"at":"2026-09-09T10:00:00Z","commit":"${second!}"}
{"at":"2026-09-16T10:00:00Z","commit":"${third!}"}
`,
    );
    const messy = writeTempFile(
      "odd.csv",
      `\u{FEFF}Commit;Deployed At;Person\r\n1.2.0;16.09.2026 12:00;A\r\n;;\r\nshop:main-${first!.slice(0, 8)};02.09.2026 12:00;B\r\n${second!.toUpperCase()};2026-09-09T10:00Z;C\r\n`,
    );
    const fromJsonl = await runDelivery("--repo", repository, "--deploys", clean, "--json");
    const fromCsv = await runDelivery("--repo", repository, "--deploys", messy, "--zone", "Europe/Berlin", "--json");
    expect(fromJsonl.code).toBe(0);
    expect({ ...JSON.parse(fromCsv.out), input: [] }).toEqual({ ...JSON.parse(fromJsonl.out), input: [] });
    const { services } = JSON.parse(fromJsonl.out) as { services: Record<string, unknown>[] };
    expect(services[0]).toMatchObject({
      name: "shop",
      changeLeadTime: { medianSeconds: 7200, count: 3, open: 0 },
      deploymentFrequency: { deployments: 3 },
    });
    expect(fromJsonl.out).not.toContain("shop.example");
  });

  it("skips unusable records on request, and reports their lines", async () => {
    const deploys = writeTempFile(
      "mixed.csv",
      `at,commit,status
2026-09-02 10:00,v1.0.0,success
,v1.1.0,success
2026-09-09 10:00,abcdef12,success
2026-09-16 10:00,v1.2.0,success
2026-09-17 10:00,v1.2.0,failure
2062-09-17 10:00,v1.2.0,success
`,
    );
    const incidents = writeTempFile(
      "incidents.csv",
      "started,resolved,caused by\n2026-09-16 11:00,2026-09-16 10:00,\n2026-09-16 11:00,,deploy-77\n",
    );
    const { code, out } = await runDelivery(
      "--repo",
      repository,
      "--deploys",
      deploys,
      "--incidents",
      incidents,
      "--skip-unread",
    );
    expect(code).toBe(0);
    const lines = out.replaceAll(/\s+/g, " ");
    expect(lines).toContain(`${deploys}:3: the deployment has no time; name the column \`at\`.`);
    expect(lines).toContain(`${deploys}:4: the repository has no commit "abcdef12".`);
    expect(lines).toContain(`${incidents}:2: the incident ends before it starts.`);
    expect(lines).toContain(`${incidents}:3: there's no deployment "deploy-77"`);
    expect(lines).toContain(`${deploys}:7: it's dated in the future, 2062-09-17.`);
    expect(lines).toContain("1 deployment that didn't go live");
  });

  it("escapes user text for the terminal and for Markdown", async () => {
    const deploys = writeTempFile(
      "odd-names.jsonl",
      `{"at":"2026-09-02","commit":"v1.0.0","service":"\\u001b[31m<img src=x>|*a*"}\n`,
    );
    const { out } = await runDelivery("--repo", repository, "--deploys", deploys, "--markdown");
    expect(out).toContain("## [31m&lt;img src=x\\>\\|\\*a\\*".replace("[", "\\["));
    expect(out).not.toContain("\u001b");
  });

  it("rejects a shallow clone and explains how to unshallow it", async () => {
    const shallow = join(dir, "shallow");
    runGit(["clone", "--quiet", "--depth", "1", `file://${repository}`, shallow]);
    const { code, err } = await runDelivery("--repo", shallow);
    expect(code).toBe(2);
    expect(err).toContain("git fetch --unshallow --tags");
  });

  it.each([
    [["--since", "2026-10-01", "--until", "2026-09-01"], "The period ends before it starts"],
    [["--since", "01/02/2026"], "--since takes a date such as 2026-12-03"],
    [["--zone", "Nowhere/None"], "--zone takes a time zone such as Europe/Berlin"],
    [["--branch", "nope"], 'has no branch "nope"'],
    [["--tags", "nope*"], 'has no tags matching "nope*"'],
    [["--path", "nope"], "No commit in"],
    [["--service", "nope"], 'No deployments found for service "nope"'],
    [["--environment", "nope"], `There's no environment "nope"`],
    [["--json", "--markdown"], "Choose one of --json and --markdown."],
    [["--deploys", "nope.jsonl"], "Can't read nope.jsonl"],
  ])("rejects %j with a clear error", async (args, message) => {
    const { code, err } = await runDelivery("--repo", repository, ...args);
    expect([code, err]).toEqual([2, expect.stringContaining(message)]);
  });

  it("follows a renamed directory, and ignores moving tags and duplicate reverts", async () => {
    const renamedDir = join(dir, "renamed");
    const run = (args: string, date: string): void => {
      const env = { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null", GIT_AUTHOR_DATE: date, GIT_COMMITTER_DATE: date };
      const person = ["-c", "user.name=A", "-c", "user.email=a@shop.example"];
      const { status, stderr } = spawnSync("git", ["-C", renamedDir, ...person, ...args.split("|")], {
        env,
        encoding: "utf8",
      });
      if (status !== 0) throw new Error(stderr);
    };
    const change = (path: string, subject: string, date: string): void => {
      mkdirSync(join(renamedDir, path), { recursive: true });
      writeFileSync(join(renamedDir, path, "main.txt"), `one\ntwo\nthree\nfour\n${subject}\n`);
      run("add|.", date);
      run(`commit|-qm|${subject}`, date);
    };
    mkdirSync(renamedDir);
    run("init|-q|--initial-branch=main", "2026-09-01T08:00:00Z");
    change("shop", "Initial commit", "2026-09-01T08:00:00Z");
    run("tag|v1.0.0", "2026-09-01T09:00:00Z");
    change("shop", "Faster", "2026-09-02T08:00:00Z");
    change("shop", "Slower", "2026-09-02T09:00:00Z");
    run("branch|release", "2026-09-02T09:00:00Z");
    mkdirSync(join(renamedDir, "services"));
    run("mv|shop|services/shop", "2026-09-03T08:00:00Z");
    run("commit|-qm|Move", "2026-09-03T08:00:00Z");
    run("tag|v1.1.0", "2026-09-03T09:00:00Z");
    run("commit|-q|--allow-empty|-m|Add a floating tag", "2026-09-03T10:00:00Z");
    run("tag|v1", "2026-09-03T10:00:00Z");
    const { out } = await runDelivery("--repo", renamedDir, "--path", "services/shop", "--json");
    const [shop] = (JSON.parse(out) as { services: Record<string, Record<string, unknown>>[] }).services;
    expect(shop).toMatchObject({ changeLeadTime: { count: 3 }, deploymentFrequency: { deployments: 2 } });
    run("checkout|-q|release", "2026-09-04T08:00:00Z");
    run('commit|-q|--allow-empty|-m|Revert "Faster"', "2026-09-04T08:00:00Z");
    run("tag|v1.1.1", "2026-09-04T09:00:00Z");
    run("checkout|-q|main", "2026-09-05T08:00:00Z");
    run('commit|-q|--allow-empty|-m|Revert "Faster"', "2026-09-05T08:00:00Z");
    run("tag|v1.2.0", "2026-09-05T09:00:00Z");
    const later = JSON.parse((await runDelivery("--repo", renamedDir, "--json")).out) as {
      services: { deploymentReworkRate: { repaired: { hits: number } } }[];
    };
    // The release branch reverted the change first, so the revert on main isn't a second repair.
    expect(later.services[0]!.deploymentReworkRate.repaired.hits).toBe(1);
  });
});
