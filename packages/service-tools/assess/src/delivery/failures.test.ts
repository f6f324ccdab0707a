import { describe, expect, it } from "vitest";
import type { Change } from "./delivery.fixture.ts";
import { start, createDeployment, buildHistory, hour, createIncident } from "./delivery.fixture.ts";
import { attributeFailures } from "./failures.ts";
import type { Attribution } from "./failures.ts";
import type { DeploymentRecord } from "./read-deployments.ts";
import type { IncidentRecord } from "./read-incidents.ts";
import { buildTimeline } from "./timeline.ts";
import type { Timeline } from "./timeline.ts";

const changes: readonly Change[] = [
  { name: "a", at: 0 },
  { name: "b", at: 10 },
  { name: "c", at: 20 },
  { name: "d", at: 30 },
];

function analyze(
  records: readonly DeploymentRecord[],
  incidents: readonly IncidentRecord[] = [],
  commits: readonly Change[] = changes,
): { readonly timeline: Timeline; readonly attribution: Attribution } {
  const history = buildHistory(commits);
  const resolve = (name: string): string | undefined =>
    history.indexByHash.has(name) || name === "old" ? name : undefined;
  const timeline = buildTimeline(history, records, resolve);
  const options = { resolve, belongsToService: () => true, until: start + 1000 * hour, within: 24 * hour };
  return { timeline, attribution: attributeFailures(history, timeline, incidents, options) };
}

const listFailures = ({
  attribution,
}: ReturnType<typeof analyze>): readonly (readonly [number, string, number | undefined])[] =>
  [...attribution.failures].map(([index, { rule, endedAt }]) => [
    index,
    rule,
    endedAt === undefined ? undefined : (endedAt - start) / hour,
  ]);

describe("buildTimeline", () => {
  it("assigns each commit to the first deployment that has it, except in the very first one", () => {
    const { timeline } = analyze([createDeployment("b", 12), createDeployment("d", 35)]);
    expect(timeline.deployments.map((deployment) => deployment.changes.length)).toEqual([0, 2]);
    expect([...timeline.shippedBy]).toEqual([1, 1, 0, 0]);
  });

  it("detects a rollback to an older release branch, but not a roll forward", () => {
    const branches: readonly Change[] = [
      { name: "main", at: 0 },
      { name: "v1.1", at: 10, parents: ["main"] },
      { name: "v2.0", at: 20, parents: ["main"] },
    ];
    const { timeline } = analyze(
      [
        createDeployment("v1.1", 11),
        createDeployment("v2.0", 21),
        createDeployment("v1.1", 22),
        createDeployment("v2.0", 40),
      ],
      [],
      branches,
    );
    expect(timeline.deployments.map(({ rollsBack }) => rollsBack)).toEqual([undefined, undefined, 1, undefined]);
  });

  it("counts a multi-region release once, and tracks rollbacks per region", () => {
    const eu = { environment: "production-eu" };
    const us = { environment: "production-us" };
    const { timeline } = analyze([
      createDeployment("a", 1, eu),
      createDeployment("a", 2, us),
      createDeployment("b", 12, eu),
      createDeployment("b", 13, us),
      createDeployment("a", 14, eu),
      createDeployment("a", 15, us),
    ]);
    expect(timeline.promotions).toBe(3);
    expect(timeline.deployments.map(({ rollsBack }) => rollsBack)).toEqual([undefined, undefined, 1]);
  });

  it("handles a deployment with no commit and reports an unknown commit", () => {
    const { timeline } = analyze([
      createDeployment("a", 1),
      createDeployment(undefined, 5),
      createDeployment("gone", 12),
      createDeployment("c", 25),
    ]);
    expect(timeline.deployments).toHaveLength(4);
    expect(timeline.unknown.map(({ commit }) => commit)).toEqual(["gone"]);
    expect(timeline.deployments[3]!.changes).toHaveLength(2);
  });
});

describe("attributeFailures", () => {
  it("links an incident to a deployment by ID, by commit, or by any commit it shipped", () => {
    const records = [createDeployment("a", 1), createDeployment("c", 21, { id: "d-2" }), createDeployment("d", 31)];
    for (const causedBy of ["d-2", "c", "b"]) {
      expect(listFailures(analyze(records, [createIncident(99, 101, { causedBy })]))).toEqual([[1, "named", 101]]);
    }
  });

  it("detects a rollback, even to a commit from before the records, but not a roll forward", () => {
    const rolledBack = analyze([
      createDeployment("b", 12),
      createDeployment("c", 21),
      createDeployment("b", 23),
      createDeployment("c", 40),
    ]);
    expect(listFailures(rolledBack)).toEqual([[1, "repaired", 23]]);
    expect([...rolledBack.attribution.repairs.keys()]).toEqual([2]);
    expect(listFailures(analyze([createDeployment("b", 12), createDeployment("old", 14)]))).toEqual([
      [0, "repaired", 14],
    ]);
  });

  it.each(['Revert "change c"', 'Revert "change c" (#12)', "revert: change c", "revert(search): change c"])(
    "finds the commit that %s reverts",
    (subject) => {
      const commits = [...changes, { name: "e", at: 40, subject }];
      const records = [
        createDeployment("a", 1),
        createDeployment("c", 21),
        createDeployment("d", 31),
        createDeployment("e", 41),
      ];
      expect(listFailures(analyze(records, [], commits))).toEqual([[1, "repaired", 41]]);
    },
  );

  it.each([
    ["hotfix: price of zero", true],
    ["search: hotfix", true],
    ["Merge branch 'hotfix/price' into main", true],
    ["Add hotfix tags to the release tool (#8290)", false],
  ])("treats %s as a repair of the previous deployment: %s", (subject, isRepair) => {
    const commits = [...changes, { name: "e", at: 40, subject }];
    const records = [createDeployment("a", 1), createDeployment("d", 31), createDeployment("e", 41)];
    expect(listFailures(analyze(records, [], commits))).toEqual(isRepair ? [[1, "repaired", 41]] : []);
  });

  it("ignores a commit that was reverted before it shipped, or weeks later", () => {
    const neverShipped = [...changes, { name: "e", at: 40, subject: 'Revert "change d"' }];
    expect(
      listFailures(
        analyze([createDeployment("a", 1), createDeployment("c", 21), createDeployment("e", 41)], [], neverShipped),
      ),
    ).toEqual([]);
    const revertedLate = [...changes, { name: "e", at: 900, subject: 'Revert "change c"' }];
    const records = [
      createDeployment("a", 1),
      createDeployment("c", 21),
      createDeployment("d", 31),
      createDeployment("e", 901),
    ];
    expect(listFailures(analyze(records, [], revertedLate))).toEqual([]);
  });

  it("only attributes by time if an incident names no cause, and estimates coincidental matches", () => {
    const records = [createDeployment("a", 0), createDeployment("c", 500)];
    const { failures, unlinked, nearByChance } = analyze(records, [
      createIncident(510, 512),
      createIncident(700, 701),
      createIncident(520, 521, { causedBy: "none" }),
    ]).attribution;
    expect([...failures]).toMatchObject([[1, { rule: "near" }]]);
    expect(unlinked).toBe(2);
    // 48 of the 1,000 hours are within a day of a deployment.
    expect(nearByChance).toBeCloseTo(2 * 0.048, 5);
  });

  it("ends a failure at its repair if the incident was never closed", () => {
    const records = [
      createDeployment("a", 1),
      createDeployment("b", 12, { id: "x" }),
      createDeployment("c", 22, { repairs: true }),
    ];
    expect(listFailures(analyze(records, [createIncident(13, undefined, { causedBy: "x" })]))).toEqual([
      [1, "named", 22],
    ]);
  });
});
