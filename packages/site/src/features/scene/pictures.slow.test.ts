import { claims } from "@fieldbook/book";
import { describe, expect, it } from "vitest";
import { shootScene } from "./shoot-scene.ts";

/** Opens a run, and returns its result and a function that reads its picture's labels at a time. */
function open(id: string, run = 0, changes: Record<string, number> = {}) {
  const claim = claims.find((candidate) => candidate.id === id)!;
  const { stage, result, text, until } = shootScene(claim, claim.scene!).open({ run, changes });
  const read = (time = until): string => stage.draw(time, 600).svg.replaceAll("</text>", "|").replaceAll(/<.*?>/g, "");
  return { result, text, read };
}

const sumMatches = (labels: string, pattern: RegExp): number =>
  [...labels.matchAll(pattern)].reduce((sum, [, number]) => sum + Number(number), 0);

it("doesn't count the lost writes while the primary is still waiting for its standby", () => {
  const { read } = open("semi-synchronous-loses-the-last-minute");
  expect(read(7.9)).not.toContain("5,498");
  expect(read()).toContain("5,498");
});

describe("a picture agrees with its run once the sliders have moved", () => {
  it("moves every drawn customer once, and none between old servers on a ring", () => {
    const labels = open("one-more-server-moves-nearly-everything", 1, { servers: 3 }).read();
    expect(labels).toContain("After: 4 servers, hash ring");
    expect(labels).toContain("|0 move between old servers");
    expect(sumMatches(labels, /(\d+) (?:stay|fill)/g)).toBe(70);
  });

  it("merges a tombstone if it has lasted, and the deleted entry if it hasn't", () => {
    const id = "one-absent-device-undoes-a-deletion";
    expect(open(id, 0, { away: 9 }).read()).toMatch(/9 days.*the delete wins.*\|0 broadcasting\|50 tombstones/);
    const { read } = open(id, 0, { away: 10 });
    expect(read(-0.1)).toMatch(/expired.*still on its list.*no record.*\|1 broadcasting/);
    expect(read()).toMatch(/looks new.*\|50 broadcasting/);
  });

  it("counts duplicate addresses, and the phones that a split pool turns away", () => {
    const id = "cut-off-servers-lend-addresses-twice";
    const { result, read } = open(id, 0, { devices: 60 });
    expect(read()).toContain(`|${Number.parseInt(result)} in both records|0 turned away`);
    expect(open(id, 1, { devices: 60 }).read()).toContain(
      "100 phones online|0 share an address|0 in both records|20 turned",
    );
  });

  it("keeps reports out of the slots that are reserved for chats", () => {
    const labels = open("long-requests-take-every-slot", 0, { reports: 8, cap: 3 }).read();
    expect(labels.match(/report, /g)).toHaveLength(3);
    expect(labels.match(/chats only/g)).toHaveLength(5);
  });

  it("stops a rollout at the first check that comes after a crash", () => {
    const { result, read } = open("a-rollout-outruns-a-delayed-crash", 0, { bake: 3 });
    expect(read(3.9)).not.toContain("down");
    expect(read().match(/check \w+/g)).toEqual(["check passes", "check fails"]);
    expect(sumMatches(read(), /(\d+) down/g) / 2).toBe(Number.parseInt(result));
  });
});

describe("the outcome picks the explanation", () => {
  it.each<[string, number, Record<string, number>, string]>([
    ["one-bad-record-stops-all-readers", 0, { noticed: 120 }, "Failover is what spreads"],
    ["a-sixth-too-little-fails-everyone", 0, { timeout: 3 }, "only works because this queue holds 2 s"],
    ["a-holiday-locks-devices-out", 0, { off: 70 }, "Even a brand-new"],
    ["a-failover-that-is-faster-than-the-cut-loses-writes", 1, { cut: 10 }, "still accepted"],
    ["a-failover-that-is-faster-than-the-cut-loses-writes", 1, { cut: 11 }, "until a second site has it"],
  ])("%s, run %i, with %j", (id, run, changes, words) => {
    expect(open(id, run, changes).text).toContain(words);
  });

  it("stops the error budget's run at the page", () => {
    const { result, read } = open("waiting-an-hour-wakes-nobody", 1);
    for (const words of [result, read()]) expect(words).toContain("88% left");
  });
});

describe("two sliders show a chapter's rule", () => {
  type Changes = Record<string, number>;

  it.each<[string, number, Changes, Changes]>([
    ["a-rollout-outruns-a-delayed-crash", 0, { bake: 4, delay: 3 }, { bake: 4, delay: 7 }],
    ["a-cure-in-waves", 1, { detectedAt: 5 }, { detectedAt: 30 }],
    ["a-quick-change-blocks-a-table", 1, { queryTimeout: 0.75 }, { queryTimeout: 0.25 }],
    ["cut-off-servers-lend-addresses-twice", 0, { devices: 10 }, { devices: 10, perSide: 10 }],
    ["a-journal-does-not-stop-duplicates", 1, { retryAfter: 24 }, { retryAfter: 30 }],
    ["one-fast-clock-hides-a-minute-of-saves", 0, { ahead: 15 }, { ahead: 45 }],
    ["ten-requests-overdraw-an-account", 0, { latency: 1 }, { latency: 8 }],
    ["repair-spreads-corruption", 2, { damagedOnC: 0 }, { damagedOnC: 30 }],
    ["late-payments-are-made-twice", 0, { work: 40 }, { work: 80 }],
  ])("%s gets worse in run %i from %j to %j", (id, run, better, worse) => {
    const [low, high] = [better, worse].map((changes) =>
      Number(/[\d,]+/.exec(open(id, run, changes).result.replace("all 1,000 records,", ""))![0].replace(",", "")),
    );
    expect(high).toBeGreaterThan(low!);
  });

  it("moves nobody between old servers when their number doubles", () => {
    const labels = open("one-more-server-moves-nearly-everything", 0, { servers: 4, added: 4 }).read();
    expect(labels).toMatch(/After: 8 servers.*fill the new servers\|0 move between old servers/);
  });

  it("gives each server half of a smaller pool", () => {
    const labels = open("cut-off-servers-lend-addresses-twice", 1, { devices: 15, perSide: 10 }).read();
    expect(labels).toMatch(/thinks 0 of its 10 are free.*\|10 turned away/);
  });
});
