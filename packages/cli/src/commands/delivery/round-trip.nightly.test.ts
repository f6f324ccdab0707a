import { keyedRandom } from "@fieldbook/kernel";
import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const hour = 3_600_000;
const toTime = (hours: number): string => new Date(Date.UTC(2026, 5, 1) + hours * hour).toISOString();
const git = (...args: readonly string[]): string =>
  execFileSync("git", ["-C", dir, "-c", "user.name=A", "-c", "user.email=a@shop.example", ...args], {
    env: { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null", GIT_AUTHOR_DATE: toTime(0), GIT_COMMITTER_DATE: toTime(0) },
    encoding: "utf8",
  }).trim();
git("init", "-q", "--initial-branch=main");
const commits = Array.from({ length: 12 }, (_, index) => {
  git("commit", "-q", "--allow-empty", "-m", `feat: change ${index}`);
  return git("rev-parse", "HEAD");
});

/** A "stopped" deployment never went live. An "aborted" one went live and broke something before its pipeline failed. */
const outcomes = ["good", "broke", "aborted", "stopped"] as const;

function generateTruth(seed: number) {
  const random = keyedRandom(seed);
  const recoveryHours = 1 + random.below(5, 0, 0);
  const deployments = commits.map((sha, index) => {
    // The first four cover every outcome.
    const outcome = outcomes[index] ?? outcomes[random.below(4, 1, index)]!;
    const hours = 24 * index + random.below(12, 2, index);
    return {
      id: 100 + index,
      sha,
      at: toTime(hours),
      isSuccess: outcome === "good" || outcome === "broke",
      isLive: outcome !== "stopped",
      restoredAt: outcome === "broke" || outcome === "aborted" ? toTime(hours + recoveryHours) : undefined,
    };
  });
  return { deployments, recoveryHours };
}

type Deployment = ReturnType<typeof generateTruth>["deployments"][number];

const toCsv = (rows: readonly object[]): string =>
  [Object.keys(rows[0]!), ...rows.map((row): unknown[] => Object.values(row))].join("\n");
const toLines = (rows: readonly object[]): string => rows.map((row) => JSON.stringify(row)).join("\n");
const toStatus = ({ isSuccess }: Deployment): string => (isSuccess ? "success" : "failed");
const toRow = (item: Deployment) => ({
  id: item.id,
  at: item.at,
  commit: item.sha,
  status: toStatus(item),
  restored_at: item.restoredAt,
});

interface Format {
  readonly write: (deployments: readonly Deployment[]) => string;
  /** Whether the format records recoveries. The others need a file of incidents. */
  readonly hasRecoveries?: true;
  /** Whether it omits the deployments that never went live. */
  readonly isLiveOnly?: true;
}

const asJson = (convert: (item: Deployment) => object): Format => ({
  write: (deployments) => JSON.stringify(deployments.map(convert).toReversed()),
});

const formats: Readonly<Record<string, Format>> = {
  "a table": { write: (list) => toCsv(list.map(toRow)), hasRecoveries: true },
  "JSON Lines": { write: (list) => toLines(list.map(toRow)), hasRecoveries: true },
  GitHub: {
    write: (list) =>
      toLines([
        ...list.map(({ id, sha, at }) => ({ id, sha, created_at: at, environment: "production" })),
        ...list.map(({ id, at, isSuccess }) => ({
          deployment_url: `https://github.example/deployments/${id}`,
          state: isSuccess ? "success" : "failure",
          created_at: at,
        })),
      ]),
  },
  "workflow runs": asJson(({ id, sha, at, isSuccess }) => ({
    databaseId: id,
    workflowName: "Deploy",
    headSha: sha,
    createdAt: at,
    updatedAt: at,
    conclusion: isSuccess ? "success" : "failure",
  })),
  GitLab: asJson((item) => ({
    id: item.id,
    sha: item.sha,
    status: toStatus(item),
    environment: { name: "production" },
    deployable: { finished_at: item.at },
  })),
  "GitLab with only job statuses": asJson((item) => ({
    id: item.id,
    sha: item.sha,
    deployable: { status: toStatus(item), finished_at: item.at },
  })),
  Helm: asJson(({ id, sha, at, isSuccess }) => ({
    revision: id,
    chart: "shop-1.0.0",
    app_version: sha,
    updated: at,
    status: isSuccess ? "superseded" : "failed",
  })),
  DevLake: {
    write: (list) =>
      toCsv(
        list.map(({ id, sha, at, isSuccess }) => ({
          cicd_deployment_id: id,
          commit_sha: sha,
          result: isSuccess ? "SUCCESS" : "FAILURE",
          finished_date: at,
        })),
      ),
  },
  CDEvents: {
    ...asJson(({ sha, at }) => ({
      context: { type: "dev.cdevents.service.deployed.0.1.1", timestamp: at },
      subject: { id: "shop", content: { artifactId: `pkg:oci/shop@${sha}` } },
    })),
    isLiveOnly: true,
  },
  "Argo CD": {
    write: (list) => {
      const history = list.map(({ id, sha, at }) => ({ id, revision: sha, deployedAt: at }));
      return JSON.stringify([{ kind: "Application", metadata: { name: "shop" }, status: { history } }]);
    },
    isLiveOnly: true,
  },
};

interface Report {
  readonly services?: readonly {
    readonly changeFailRate: { readonly named: { readonly hits: number } } | null;
    readonly deploymentFrequency: { readonly deployments: number };
    readonly failedDeploymentRecoveryTime: { readonly medianSeconds: number } | null;
  }[];
  readonly neverOut?: number;
  readonly toLookAt?: readonly { readonly message: string }[];
}

async function measure(deploys: string, ...args: readonly string[]) {
  const file = writeTempFile("deploys", deploys);
  const { code, out } = await runFieldbook("delivery", "--repo", dir, "--deploys", file, "--json", ...args);
  const { services, neverOut, toLookAt = [] } = JSON.parse(out) as Report;
  const service = services?.[0];
  return {
    code,
    failed: service?.changeFailRate?.named.hits,
    live: service?.deploymentFrequency.deployments,
    recovery: service?.failedDeploymentRecoveryTime?.medianSeconds,
    neverOut,
    notes: toLookAt.map(({ message }) => message).join("\n"),
  };
}

it.each(Object.entries(formats).map(([name, format], seed) => ({ name, format, seed })))(
  "recovers the generated failures from $name",
  async ({ format, seed }) => {
    const { deployments, recoveryHours } = generateTruth(seed);
    const live = deployments.filter(({ isLive }) => isLive);
    const failed = live.filter(({ restoredAt }) => restoredAt !== undefined);
    const incidents = failed.map(({ at, restoredAt, sha }) => ({
      started_at: at,
      resolved_at: restoredAt,
      caused_by: sha,
    }));
    const args = format.hasRecoveries ? [] : ["--incidents", writeTempFile("incidents.csv", toCsv(incidents))];
    const written = format.isLiveOnly ? live : deployments;
    expect(await measure(format.write(written), ...args)).toMatchObject({
      live: live.length,
      failed: failed.length,
      recovery: recoveryHours * 3_600,
      neverOut: written.length - live.length,
    });
  },
);

it("only reports a fail rate of zero if the repository has a deployed commit to check", async () => {
  const deploy = (commit: string) => measure(toLines([{ at: toTime(1), commit, status: "success" }]));
  expect(await deploy(commits[0]!)).toMatchObject({ live: 1, failed: 0 });
  expect(await deploy("ab".repeat(20))).toMatchObject({ live: 1, failed: undefined });
});

describe("a sign of failure", () => {
  const first = { id: "D1", at: toTime(0), status: "success" };
  const second = { id: "D2", at: toTime(24), status: "failed" };
  const third = { id: "D3", at: toTime(25), status: "success" };
  const region = (environment: string) => ({ commit: commits[0], environment, status: "success" });

  it.each([
    ["failed: true", [{ ...second, failed: true }], { live: 2, failed: 1 }, "counted as live"],
    [
      "a result in the type field",
      [{ at: toTime(24), type: "Failure", restored_at: toTime(25) }],
      { failed: 1 },
      "as live",
    ],
    ["a rollback that names it", [second, { ...third, rollback_of: "D2" }], { live: 3 }, "a rollback names it"],
    ["a rollback that follows it", [second, { ...third, rollback: true }], { live: 2 }, "set failed: true"],
    [
      "a recovery with no time",
      [{ ...third, restored_at: "ongoing" }],
      { live: 2, failed: undefined },
      "isn't a timestamp",
    ],
    ["a failure after a success", [{ ...second, id: "D1" }], { live: 1, failed: undefined }, "a later status"],
  ])("is counted or reported: %s", async (_, rows, counts, note) => {
    const result = await measure(toLines([first, ...rows]));
    expect(result).toMatchObject(counts);
    expect(result.notes).toContain(note);
  });

  it("is counted if it's only in a release's second region", async () => {
    const rows = [
      { ...first, ...region("prod-eu") },
      { ...second, ...region("prod-us"), restored_at: toTime(26) },
    ];
    expect(await measure(toLines(rows))).toMatchObject({ live: 1, failed: 1 });
  });

  it.each(["2026-13-45", toTime(1)])("makes the result unknown if its recovery time is %s", async (restored) => {
    expect((await measure(toLines([first, { ...second, restored_at: restored }]))).code).toBe(2);
  });

  it("isn't read into an empty recovery time", async () => {
    const rows = [first, { ...second, restored_at: "n/a", failed: false }];
    expect(await measure(toLines(rows))).toMatchObject({ live: 1, neverOut: 1, notes: "" });
  });
});
