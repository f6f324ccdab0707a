import { describe, expect, it } from "vitest";
import { readDeployments } from "./read-deployments.ts";
import { readIncidents } from "./read-incidents.ts";
import { readRows } from "../input/read-rows.ts";

const utc = (): number => 0;
const sha = "3f2a91c0de3f2a91c0de3f2a91c0de3f2a91c0de";
const at = Date.UTC(2026, 11, 3, 14, 5);

const parseDeployments = (text: string): ReturnType<typeof readDeployments> =>
  readDeployments(readRows(text, "file"), utc);
const parseIncidents = (text: string): ReturnType<typeof readIncidents> => readIncidents(readRows(text, "file"), utc);
const toJson = (...values: readonly unknown[]): string =>
  values.map((value) => JSON.stringify(value, null, 2)).join("\n");

/** A GitHub deployment. `created_at` is when it was requested, and a status says when it went live. */
const github = {
  id: 7,
  sha,
  ref: "main",
  task: "deploy",
  environment: "production",
  created_at: "2026-12-03T14:00:00Z",
};
const states = [
  { state: "inactive", created_at: "2026-12-05T09:00:00Z" },
  { state: "success", created_at: "2026-12-03T14:05:00Z" },
  { state: "in_progress", created_at: "2026-12-03T14:01:00Z" },
];
const cdEvent = (type: string, subject: object, timestamp = "2026-12-03T14:05:00Z"): object => ({
  context: { version: "0.4.0", id: "1", source: "/ci", type: `dev.cdevents.${type}.0.2.0`, timestamp },
  subject,
});
const service = (artifactId: string): object => ({
  id: "shop",
  content: { environment: { id: "production" }, artifactId },
});

describe("records from other tools", () => {
  it("are read from Argo CD and Helm histories", () => {
    const history = [{ id: 0, deployedAt: "2026-12-03T14:05:00Z", revision: sha }];
    const application = { kind: "Application", metadata: { name: "shop" }, status: { history } };
    const record = { service: "shop", commit: sha, at };
    expect(parseDeployments(toJson(application)).deployments).toMatchObject([record]);
    expect(parseDeployments(toJson({ kind: "List", items: [application] })).deployments).toMatchObject([record]);
    const release = { revision: 1, updated: "2026-12-03T14:05:00Z", chart: "shop-1.2.0", app_version: "1.2.0" };
    const helm = [
      { ...release, status: "superseded", description: "Install complete" },
      { ...release, revision: 2, status: "failed", description: "Upgrade failed" },
      { ...release, revision: 3, status: "deployed", description: "Rollback to 1" },
    ];
    const parsed = parseDeployments(JSON.stringify(helm));
    expect(parsed.deployments.map(({ commit, repairs }) => [commit, repairs])).toEqual([
      ["1.2.0", false],
      ["1.2.0", true],
    ]);
    expect(parsed.undeployed).toHaveLength(1);
  });

  it("aren't deployments if they describe tests or an already running service", () => {
    const run = { headSha: sha, event: "push", createdAt: "2026-12-03T14:05:00Z", conclusion: "success" };
    const runs = ["CI", "Deploy", "Deploy to staging", "CI"].map((workflowName, databaseId) => ({
      ...run,
      databaseId,
      workflowName,
    }));
    const parsed = parseDeployments(JSON.stringify(runs));
    expect(parsed.deployments).toHaveLength(1);
    expect(parsed.problems.map(({ message }) => message.slice(0, 40))).toEqual([
      '2 records like this run of "CI" are not ',
      'a run of "Deploy to staging" is not coun',
    ]);
    const published = cdEvent("service.published", service("pkg:golang/shop@3f2a91c"));
    expect(
      parseDeployments(toJson(cdEvent("service.deployed", service("pkg:golang/shop@3f2a91c")), published)).deployments,
    ).toHaveLength(1);
  });
});

describe("readDeployments", () => {
  it("counts a duplicate line once, and two simultaneous commits twice", () => {
    const line = `2026-12-03 14:05,${sha},production`;
    const table = ["at,commit,environment", line, line, line.replace("3f2a", "4f2a"), line.replace("14:05", "15:05")];
    expect(parseDeployments(table.join("\n")).deployments).toHaveLength(3);
    // With no commit, two records on the same day may well be two deployments.
    expect(parseDeployments("at,service\n2026-12-03,shop\n2026-12-03,shop\n").deployments).toHaveLength(2);
  });

  it.each([
    ["GitHub deployments with nested statuses", toJson([{ ...github, statuses: states }])],
    [
      "a GitHub GraphQL response",
      toJson({
        data: {
          repository: {
            deployments: {
              nodes: [
                {
                  commitOid: sha,
                  environment: "production",
                  createdAt: github.created_at,
                  statuses: {
                    nodes: states.map(({ state, created_at }) => ({
                      state: state.toUpperCase(),
                      createdAt: created_at,
                    })),
                  },
                },
              ],
            },
          },
        },
      }),
    ],
    [
      "GitHub deployments with separate statuses",
      toJson(
        [github],
        states.map((state) => ({ ...state, id: 99, deployment_url: "https://api.github.com/repos/o/r/deployments/7" })),
      ),
    ],
    [
      "GitHub events",
      toJson(...states.map((state) => ({ action: "created", deployment_status: state, deployment: github }))),
    ],
    [
      "GitLab deployments",
      toJson([
        {
          id: 7,
          iid: 2,
          ref: "main",
          sha,
          status: "success",
          created_at: "2026-12-03T14:00:00Z",
          updated_at: "2026-12-05T09:00:00Z",
          environment: { id: 1, name: "production" },
          deployable: { id: 5, status: "success", finished_at: "2026-12-03T14:05:00.000Z" },
        },
      ]),
    ],
    [
      "DevLake deployments",
      toJson({
        id: "7",
        result: "SUCCESS",
        environment: "PRODUCTION",
        startedDate: "2026-12-03T14:00:00+00:00",
        finishedDate: "2026-12-03T14:05:00+00:00",
        deploymentCommits: [{ repoUrl: "https://example.org/o/shop.git", commitSha: sha }],
      }),
    ],
    [
      "CDEvents with the commit in the package name",
      toJson(cdEvent("service.deployed", service(`pkg:golang/example.org/shop@${sha}`))),
    ],
    [
      "CDEvents with the commit in an earlier event",
      toJson(
        cdEvent("artifact.packaged", { id: "pkg:oci/shop@sha256%3A0b31", content: { change: { id: sha } } }),
        cdEvent("service.upgraded", service("pkg:oci/shop@sha256%3A0b31")),
      ),
    ],
    ["JSON lines", `{"at":"2026-12-03T15:05:00+01:00","commit":"${sha}","environment":"production"}\n\n`],
    ["a table", `Deployed at,Commit SHA,Environment,Status\n2026-12-03 14:05,${sha},production,Success\n`],
    ["a table with semicolons and German dates", `zeit;time;commit;env\r\n;03.12.2026 14:05;${sha};production\r\n`],
    [
      "a table with separate date and time columns",
      `date,time,commit,environment\n2026-12-03,14:05,${sha},production\n`,
    ],
    ["Unix seconds", `time\tsha\tenvironment\n${at / 1000}\t${sha}\tproduction\n`],
  ])("reads %s", (_, text) => {
    const parsed = parseDeployments(text);
    expect(parsed.problems).toEqual([]);
    expect(parsed.deployments).toHaveLength(1);
    expect(parsed.deployments[0]).toMatchObject({ at, commit: sha });
    expect(parsed.deployments[0]!.environment).toMatch(/^production$/i);
  });

  it("excludes and counts deployments that never went live", () => {
    const parsed = parseDeployments(`at,commit,status
2026-12-03 14:05,a1,success
2026-12-03 15:05,a2,failed
2026-12-03 16:05,a3,in_progress
2026-12-03 17:05,a4,cancelled
`);
    expect(parsed.deployments.map(({ commit }) => commit)).toEqual(["a1"]);
    expect([parsed.undeployed.length, parsed.hasResults]).toEqual([3, true]);
  });

  it("uses a workflow's conclusion rather than its status", () => {
    const run = (conclusion: string, status: string): object => ({
      headSha: sha,
      createdAt: "2026-12-03",
      conclusion,
      status,
    });
    const parsed = parseDeployments(
      toJson(run("success", "completed"), run("failure", "completed"), run("", "in_progress")),
    );
    expect([parsed.deployments.length, parsed.undeployed.length]).toEqual([1, 2]);
  });

  it("merges duplicate records and sorts by time", () => {
    const lines = [
      '{"id":2,"at":"2026-12-04","commit":"b"}',
      '{"id":1,"at":"2026-12-03","commit":"a"}',
      '{"id":1,"at":"2026-12-03","commit":"a"}',
    ];
    expect(parseDeployments(lines.join("\n")).deployments.map(({ commit }) => commit)).toEqual(["a", "b"]);
  });

  it("distinguishes deployments whose IDs restart for each service", () => {
    const parsed = parseDeployments(
      "id,service,at,commit\n1,shop,2026-12-03,a\n1,search,2026-12-03,a\n2,shop,2026-12-04,b\n",
    );
    expect(parsed.deployments.map((deployment) => deployment.service)).toEqual(["shop", "search", "shop"]);
  });

  it("reads explicit failure and repair markers", () => {
    const parsed = parseDeployments(`live_at,commit,planned,restored_at
2026-12-03 14:05,a,true,2026-12-03 15:05
2026-12-03 15:05,b,false,
`);
    expect(parsed.deployments).toMatchObject([
      { failed: true, restoredAt: at + 3_600_000, repairs: false },
      { failed: false, repairs: true },
    ]);
  });

  it.each([
    ["at,commit\n,a\n", 2, "the deployment has no time; name the column `at`"],
    ["at,commit\n03/12/2026,a\n", 2, '"03/12/2026" is invalid or ambiguous; write it as 2026-12-03T14:05:00Z'],
    [
      "started_at,finished_at,commit\n2026-12-04,2026-12-03,a\n",
      2,
      "the deployment ends before it starts (2026-12-03)",
    ],
    [
      '{"at":"2026-12-03","commit":"a"}\n{"at":"2026-12-04","status":"so-so"}',
      2,
      `the result "so-so" isn't recognized; write success or failure`,
    ],
  ])("reports the line for %j", (text, line, message) => {
    expect(parseDeployments(text).problems).toEqual([{ location: { path: "file", line }, message }]);
  });

  it("reads 03/12/2026 if another line shows the date order", () => {
    const parsed = parseDeployments("at,commit\n12/03/2026 2:05 PM,a\n12/25/2026 9:00 AM,b\n");
    expect(parsed.deployments[0]!.at).toBe(at);
    expect(parseDeployments("at,commit\n03/12/2026,a\n25/12/2026,b\n12/25/2026,c\n").problems).toHaveLength(3);
  });

  it("reports the line of invalid JSON", () => {
    expect(() => parseDeployments('{"at":"2026-12-03"}\n{"at":\n{"at":"2026-12-04"}')).toThrow(/^file:2: /);
    expect(() => parseDeployments('[{"at":"2026-12-03"}, deployed]')).toThrow(/^file:1: /);
  });
});

describe("readIncidents", () => {
  it("ignores planned maintenance from a status page", () => {
    const [outage, maintenance] = ["major", "maintenance"].map((impact) => ({
      id: impact,
      impact,
      started_at: "2026-12-03",
    }));
    expect(parseIncidents(toJson({ page: { id: "p" }, incidents: [outage, maintenance] })).incidents).toMatchObject([
      { id: "major" },
    ]);
  });

  it("identifies records on a single line by number", () => {
    const list = JSON.stringify({ incidents: [{ id: 1, created_at: "2026-12-03" }, { id: 2 }] });
    expect(parseIncidents(list).problems).toMatchObject([{ location: { path: "file", line: 1, record: 2 } }]);
  });

  it("ends a resolved incident at its last update and leaves an open one open", () => {
    const begin = "2026-12-03T14:05:00Z";
    const end = "2026-12-03T15:05:00Z";
    const pager = (status: string): object => ({ id: status, status, created_at: begin, last_status_change_at: end });
    const parsed = parseIncidents(toJson({ incidents: [pager("resolved"), pager("acknowledged")] })).incidents;
    expect(parsed.map(({ endedAt }) => endedAt)).toEqual([at + 3_600_000, undefined]);
  });

  it.each([
    [
      "GitHub issues, without pull requests",
      toJson([
        {
          id: 5,
          number: 1,
          created_at: "2026-12-03T14:05:00Z",
          closed_at: "2026-12-03T15:05:00Z",
          body: `Down.\nroot cause: ${sha}`,
          labels: [{ name: "Incident" }],
        },
        { id: 6, number: 2, created_at: "2026-12-03T14:05:00Z", closed_at: null, pull_request: {} },
      ]),
    ],
    [
      "CDEvents for detection and resolution",
      toJson(
        cdEvent("incident.detected", {
          id: "i",
          content: { service: { id: "shop" }, description: `root cause: ${sha}` },
        }),
        cdEvent("incident.resolved", { id: "i", content: { service: { id: "shop" } } }, "2026-12-03T15:05:00Z"),
      ),
    ],
    [
      "a table with a multiline cell",
      `Created,Summary,Resolved,Caused by\n2026-12-03 14:05,"Checkout, ""slow""\nand then down",2026-12-03 15:05,${sha}\n`,
    ],
  ])("reads %s", (name, text) => {
    const parsed = parseIncidents(text);
    expect(parsed).toMatchObject({ problems: [], incidents: [{ at, endedAt: at + 3_600_000 }] });
    expect(parsed.incidents).toHaveLength(1);
    if (!name.startsWith("CDEvents")) expect(parsed.incidents[0]!.causedBy).toBe(sha);
  });

  it("leaves an incident open if its end time is a placeholder", () => {
    const { incidents: parsed } = parseIncidents(
      "started,resolution time\n2026-12-03,\n2026-12-04,-\n2026-12-05,n/a\n2026-12-06,45 min\n",
    );
    expect(parsed.map(({ endedAt }) => endedAt)).toEqual([undefined, undefined, undefined, undefined]);
  });

  it("reports the line of an incident that ends before it starts", () => {
    const parsed = parseIncidents("started,resolved\n2026-12-03,2026-12-04\n2026-12-05,2026-12-04\n");
    expect(parsed.incidents).toHaveLength(1);
    expect(parsed.problems).toEqual([
      { location: { path: "file", line: 3 }, message: "the incident ends before it starts" },
    ]);
  });
});

it("reads an incident's nested field, even if the first record doesn't have it", () => {
  const text = toJson({ id: 1, start: "2026-06-01" }, { id: 2, start: "2026-06-02", service: { name: "shop" } });
  expect(parseIncidents(text).incidents.map((incident) => incident.service)).toEqual([undefined, "shop"]);
});
