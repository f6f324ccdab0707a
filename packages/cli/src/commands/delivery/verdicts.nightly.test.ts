import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const days = [1, 2, 3, 4, 5, 6];
const at = (day: number, time: string): string => `2026-09-0${day}T${time}:00Z`;
let repositories = 0;

/** Creates a repository with one commit a day at 09:00. `fifthMessage` gets the previous commit's hash. */
function createSixCommitRepo(fifthMessage: (previous: string) => string = () => "feat: change 5") {
  repositories += 1;
  const repo = join(dir, `repo-${repositories}`);
  mkdirSync(repo);
  const runGit = (date: string, ...args: readonly string[]): string =>
    execFileSync("git", ["-C", repo, "-c", "user.name=A", "-c", "user.email=a@shop.example", ...args], {
      env: { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null", GIT_AUTHOR_DATE: date, GIT_COMMITTER_DATE: date },
      encoding: "utf8",
    }).trim();
  runGit(at(1, "08:00"), "init", "-q", "--initial-branch=main");
  const hashes: string[] = [];
  for (const day of days) {
    runGit(
      at(day, "09:00"),
      "commit",
      "-q",
      "--allow-empty",
      "-m",
      day === 5 ? fifthMessage(hashes[3]!) : `feat: change ${day} (#${day})`,
    );
    hashes.push(runGit(at(day, "09:00"), "rev-parse", "HEAD"));
  }
  return { repo, hashes };
}

interface Report {
  readonly services: readonly {
    readonly changeLeadTime: { readonly medianSeconds: number };
    readonly deploymentFrequency: { readonly deployments: number };
    readonly changeFailRate: { readonly repaired: { readonly hits: number } };
    readonly deploymentReworkRate: { readonly repaired: { readonly hits: number } };
    readonly cautions: readonly { readonly id: string }[];
  }[];
  readonly toLookAt: readonly { readonly message: string }[];
}

async function measure({ repo, hashes }: ReturnType<typeof createSixCommitRepo>, record: (day: number) => object) {
  const records = days.map((day) => ({ sha: hashes[day - 1], ...record(day) }));
  const { out } = await runFieldbook(
    "delivery",
    "--repo",
    repo,
    "--deploys",
    writeTempFile("deploys.json", JSON.stringify(records)),
    "--json",
    "--skip-unread",
  );
  const { services, toLookAt } = JSON.parse(out) as Report;
  const service = services[0]!;
  return {
    ...service,
    services,
    cautions: service.cautions.map(({ id }) => id),
    notes: toLookAt.map(({ message }) => message).join("\n"),
  };
}

const plain = createSixCommitRepo();

/** Copies the plain repository for a test that adds tags. */
function copyPlainRepo(): typeof plain {
  repositories += 1;
  const repo = join(dir, `repo-${repositories}`);
  cpSync(plain.repo, repo, { recursive: true });
  return { ...plain, repo };
}

/** Tags a copy of the plain repository. Spaces separate commits, and commas separate one commit's tags. */
function createTaggedRepo(tags: string): typeof plain {
  const tagged = copyPlainRepo();
  for (const [index, names] of tags.split(" ").entries())
    for (const name of names.split(","))
      execFileSync("git", ["-C", tagged.repo, "update-ref", `refs/tags/${name}`, tagged.hashes[index]!]);
  return tagged;
}

const deployed = (day: number): object => ({ at: at(day, "15:00") });

describe("lead time", () => {
  const run = (day: number): object => ({ workflowName: "Deploy", conclusion: "success", createdAt: at(day, "09:05") });

  it("includes the time a workflow run waited for approval", async () => {
    const { changeLeadTime, cautions } = await measure(plain, (day) => ({ ...run(day), updatedAt: at(day, "15:00") }));
    expect(changeLeadTime.medianSeconds).toBe(6 * 3_600);
    expect(cautions).toContain("update-times");
  });

  it.each([
    ["there's no end time", {}],
    ["the last update came months later", { updatedAt: "2026-12-20T00:00:00Z" }],
  ])("comes with a warning if %s", async (_, extra) => {
    const { changeLeadTime, cautions } = await measure(plain, (day) => ({ ...run(day), ...extra }));
    expect(changeLeadTime.medianSeconds).toBe(300);
    expect(cautions).toContain("start-times");
  });
});

describe("a revert", () => {
  it.each([
    ["a Refs footer", (hash: string) => `revert: go back to the old cart\n\nRefs: ${hash.slice(0, 7)}`],
    ["Git's own line under a new subject", (hash: string) => `Roll back the cart\n\nThis reverts commit ${hash}.`],
    ["a hash in the subject", (hash: string) => `SHOP-7: Revert ${hash.slice(0, 9)}`],
    ["a pull request number", () => "Revert the new cart (#9)\n\nReverts acme/shop#4"],
  ])("is recognized by %s", async (_, message) => {
    const { changeFailRate, deploymentReworkRate, cautions } = await measure(createSixCommitRepo(message), deployed);
    expect([changeFailRate.repaired.hits, deploymentReworkRate.repaired.hits]).toEqual([1, 1]);
    expect(cautions).not.toContain("unmatched-reverts");
  });

  it("is reported if its target can't be found", async () => {
    const { changeFailRate, cautions } = await measure(
      createSixCommitRepo(() => "revert: the new cart"),
      deployed,
    );
    expect(changeFailRate.repaired.hits).toBe(0);
    expect(cautions).toContain("unmatched-reverts");
  });
});

describe("deployment records", () => {
  it("belong to one service regardless of Unicode normalization", async () => {
    const { services } = await measure(plain, (day) => ({
      ...deployed(day),
      service: "café".normalize(day === 2 ? "NFD" : "NFC"),
    }));
    expect(services.map(({ deploymentFrequency }) => deploymentFrequency.deployments)).toEqual([6]);
  });

  it.each([
    [{ target: "staging" }, {}, '"staging" in the field "target" is ignored'],
    [{ verdict: "failed" }, {}, '"failed" in the field "verdict" is ignored'],
    [{ failed: "x" }, {}, '"x" in the field "failed" is ignored'],
    [{}, { result: "success" }, "the deployment has no result"],
    [{}, { environment: "production" }, "excluded 1 deployment with no environment"],
    [{ environment: "eu-1" }, { environment: "production" }, 'excluded 1 deployment to "eu-1"'],
    [{ environment: "staging" }, { environment: "staging" }, '"staging" is the only environment'],
  ])("report what was ignored or assumed: %j among %j", async (outlier, others, note) => {
    expect((await measure(plain, (day) => ({ ...deployed(day), ...(day === 3 ? outlier : others) }))).notes).toContain(
      note,
    );
  });
});

describe("the input summary", () => {
  const { repo, hashes } = copyPlainRepo();
  const run = (header: string, cells: (day: number) => string, ...args: readonly string[]) => {
    const text = [`${header},Timestamp`, ...days.map((day) => `${cells(day)},${at(day, "10:00")}`)].join("\r\n");
    return runFieldbook(
      "delivery",
      "--repo",
      repo,
      "--deploys",
      writeTempFile("d.csv", Buffer.from(`\uFEFF${text}`, "utf16le")),
      ...args,
    );
  };

  it("finds results in a Type column, and matches the deployment count", async () => {
    const { code, out } = await run("Type", (day) => (day % 3 === 0 ? "Failure" : "Success"), "--since", "2026-09-02");
    expect([code, out]).toEqual([
      0,
      expect.stringContaining("6 rows: 3 deployed, 2 failed or unfinished, 1 outside the period."),
    ]);
  });

  it.each([
    ["Phase", "Success", "Failure", '"phase"'],
    ["project", "web", "api", '"project"'],
    ["Pipeline", "web", "api", '"pipeline"'],
    ["exit_code", "0", "1", '"exitcode"'],
    ["status,state", "completed,ok", "completed,failed", '"state"'],
    ["status,status", "done,ok", "done,failed", '"statuscolumn2"'],
    ["result", "success", "purple", "2 invalid"],
  ])("makes the result unknown for unread values in %s", async (header, good, bad, cause) => {
    const cells = (day: number): string => (day % 3 === 0 ? bad : good);
    const { code, out, err } = await run(header, cells);
    expect([code, out]).toEqual([2, ""]);
    expect(err).toMatch(new RegExp(`unknown.*${cause}`, "s"));
    expect((await run(header, cells, "--skip-unread")).code).toBe(0);
  });

  it.each([
    [2, "shop,prod,purple,,", []],
    [2, "shop,prod,success,someday,", []],
    [2, "shop,prod-eu,purple,,", []],
    [2, ",,purple,,", ["--service", "shop"]],
    [2, "mail,prod,purple,,", []],
    [2, "shop,prod,purple,,", ["--since", "2026-09-04"]],
    [0, "shop,prod,purple,,", ["--since", "2026-11-01", "--until", "2026-11-02"]],
    [0, "mail,prod,purple,,", ["--service", "shop"]],
    [0, "shop,staging,purple,,", []],
    [0, "shop,staging,success,,Failure", []],
    [0, "shop,prod,failure,someday,", []],
  ])("exits %i for the single unread row %s with %j", async (code, bad, args) => {
    const result = await run(
      "service,env,result,finished,phase",
      (day) => (day === 3 ? bad : "shop,prod,success,,"),
      ...args,
    );
    expect([result.code, result.err.includes("d.csv:4")]).toEqual([code, code === 2]);
  });

  it.each([
    [2, "shop"],
    [0, "mail"],
  ])("exits %i for shop if an incident for %s is invalid", async (code, service) => {
    const incidents = writeTempFile("i.csv", `started,service\n2026-09-02,shop\nsomeday,${service}`);
    const result = await run(
      "service",
      (day) => (day === 3 ? "mail" : "shop"),
      "--service",
      "shop",
      "--incidents",
      incidents,
    );
    expect(result.code).toBe(code);
  });

  it("ignores fields that only sound significant", async () => {
    const { out } = await run(
      "promoted_from,on_failure,failure_reason,errors,failover_region",
      () => "staging,rollback,N/A,0.0,eu",
    );
    expect(out).toContain("6 rows: 6 deployed.");
  });

  it("counts several tag series only as --tags says", async () => {
    const args = ["delivery", "--repo", createTaggedRepo("chart-0.1.0 chart-0.2.0 chart-0.3.0 v1.0.0 v1.1.0").repo];
    for (const flags of [[], ["--skip-unread"], ["--since", "2026-09-05"], ["--until", "2026-09-02"]]) {
      const { code, err } = await runFieldbook(...args, ...flags);
      expect([code, err]).toEqual([2, expect.stringContaining('--tags "v*": 2 tags, such as v1.1.0')]);
    }
    expect((await runFieldbook(...args, "--tags", "v*")).out).toContain("2 tags: 2 deployed");
    expect((await runFieldbook(...args, "--tags", "v*", "--tags", "chart-*")).out).toContain("5 tags: 5 deployed");
    const misspelled = await runFieldbook(...args, "--tags", "v*", "--tags", "chrat-*");
    expect([misspelled.code, misspelled.err]).toEqual([2, expect.stringContaining('no tags matching "chrat-*"')]);
  });

  it.each([
    [true, "v1.0 vault-0.1", ["--tags", "v*"]],
    [false, "v1.0 vault-0.1", ["--tags", "v[0-9]*", "--tags", "vault-*"]],
    [false, "api-1.0,web-1.0 api-1.1,web-1.1", []],
  ])("warns about a broad pattern (%s) for the tags %s with %j", async (isPooled, tags, args) => {
    const { code, out } = await runFieldbook("delivery", "--repo", createTaggedRepo(tags).repo, ...args);
    expect([code, out.includes("--tags matches 2 series")]).toEqual([0, isPooled]);
  });

  it("accepts a single project, and a pipeline's run IDs", async () => {
    expect((await run("project,pipeline", (day) => `shop,run-${day}`)).code).toBe(0);
  });

  it("counts a release that was promoted from a beta", async () => {
    for (const [tag, commit] of [
      ["1.0.0", 0],
      ["1.1.0-beta.3", 2],
      ["1.1.0-stable", 2],
      ["1.2.0", 4],
    ] as const)
      execFileSync("git", ["-C", repo, "update-ref", `refs/tags/${tag}`, hashes[commit]!]);
    expect((await runFieldbook("delivery", "--repo", repo, "--tags", "1.*")).out).toContain(
      "4 tags: 3 deployed, 1 pre-release",
    );
  });
});

it("has no fail rate if nothing could reveal a failure", async () => {
  const { repo } = plain;
  const rows = days.map((day) => `${day % 2 === 0 ? "Success" : "Failure"},${at(day, "10:00")}`);
  const args = [
    "delivery",
    "--repo",
    repo,
    "--deploys",
    writeTempFile("bare.csv", ["Type,Timestamp", ...rows].join("\n")),
  ];
  const { out } = await runFieldbook(...args);
  expect(out).toContain("Change fail rate: unknown.");
  expect(out).not.toContain("0 of 3");
  expect((await runFieldbook(...args, "--json")).out).not.toContain('"hits"');
});

describe("an incident's cause", () => {
  const { repo, hashes } = plain;
  const run = async (fourth: string, cause: string): Promise<string> => {
    const rows = days.map(
      (day) => `D${day},${hashes[day - 1]!},${at(day, "10:00")},${day === 4 ? fourth : "prod,success"}`,
    );
    const deploys = writeTempFile("named.csv", ["id,commit,at,environment,status", ...rows].join("\n"));
    const incidents = writeTempFile("causes.csv", `caused_by,start,end\n${cause},${at(4, "10:00")},${at(4, "11:00")}`);
    return (await runFieldbook("delivery", "--repo", repo, "--deploys", deploys, "--incidents", incidents)).out;
  };

  it.each(["ID", "commit"])("went live despite its failed status, if it's named by %s", async (kind) => {
    const out = await run("prod,failed", kind === "ID" ? "D4" : hashes[3]!.slice(0, 8));
    expect(out).toMatch(/a record or an incident says so +1 of 6/);
    expect(out).toMatch(/2026-09-04 10:00 .*causes\.csv:2/);
  });

  it("isn't replaced with the nearest deployment if it's in another environment", async () => {
    const out = await run("staging,success", "D4");
    // Where the line wraps depends on the length of the temporary directory's path.
    expect(out.replaceAll(/\s+/g, " ")).toContain('its cause "D4" was deployed to another environment');
    expect(out).not.toContain("2026-09-03 10:00");
  });
});
