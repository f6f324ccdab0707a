import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { listVariants } from "./attempts.ts";
import { bookDrills, bookUrl } from "./book.fixture.ts";
import { playAndScore } from "./drill.fixture.ts";
import type { DrillState } from "./index.ts";
import {
  computeFingerprint,
  listPaletteVerbs,
  createPlayer,
  computeProgress,
  readMoves,
  listSingleOutcomes,
  pickVariant,
} from "./index.ts";

/** The action IDs in links that were shared before the palette. */
const releasedActions: Readonly<Record<string, string>> = {
  "a-third-of-the-orders-fail": "take-back second-provider find-cause roll-back restart",
  "a-zone-is-gone": "two-steps two-in-three restart add-servers once-and-servers",
  "access-points-are-offline": "short-queue limit-in-front restart longer-queue",
  "certificates-are-not-renewed": "repair second-issuer restart-logins roll-back",
  "nobody-can-open-the-shop": "roll-back add-servers no-retries let-in-a-quarter restart",
  "one-order-in-twenty-fails": "switch-off fix roll-back restart",
  "pages-do-not-load": "let-in-a-quarter more-copies restart-cache restart-database roll-back",
  "six-in-ten-requests-fail": "take-out eject take-out-busiest restart roll-back",
  "the-database-is-busy": "restart add-copies fail-over",
  "the-shop-cannot-reach-its-database": "fail-over restart-database restart-shop",
  "web-servers-are-idle": "bring-back add-servers follow-alert restart-catalogue",
  "you-lead": "let-in-a-quarter more-copies more-servers everybody",
};

describe("the handbook's drills", () => {
  it("are numbered 1 to 12", () => {
    const numbers = bookDrills.map(([, { order = 0 }]) => order).toSorted((a, b) => a - b);
    expect(numbers).toEqual(Array.from({ length: 12 }, (_, index) => index + 1));
  });

  it("credit an action that only matters the next night", () => {
    const [, drill, { outcomes }] = bookDrills.find(([id]) => id === "nobody-can-open-the-shop")!;
    const link = "phone,act.restart:orders:all,act.roll-back:database:config,hand-over,tell.0,explain.3";
    const { steps, won } = playAndScore(createPlayer(drill, outcomes), readMoves(link, drill));
    expect([won, ...steps.map(({ verdict }) => verdict)]).toEqual([true, "Ended the outage", "Prevented a repeat"]);
  });

  /** One player per drill, so a link continues the previous link's simulation where it can. */
  const players = new Map<string, ReturnType<typeof createPlayer>>();
  const playLink = (name: string, link: string): DrillState => {
    const [, drill, { outcomes }] = bookDrills.find(([id]) => id === name)!;
    if (!players.has(name)) players.set(name, createPlayer(drill, outcomes));
    return players.get(name)!.play(readMoves(link, drill));
  };

  it("show the autoscaler removing web servers as their CPU usage falls", () => {
    const { services, logs } = playLink("web-servers-are-idle", "phone").telemetry;
    const { instances, autoscaling, utilization } = services[0]!;
    expect(instances.map(({ state }) => state).join()).toBe(`up,up,up${",removed".repeat(5)}`);
    expect(autoscaling!.cpu.current).toBeLessThan(autoscaling!.cpu.series[10]! * 0.6);
    expect(utilization.current).toBeGreaterThan(0.95);
    expect(logs.find(({ instance }) => instance === "autoscaler")!.message).toMatch(/scales in from \d to 3/);
  });

  it("show the broken feature in every failed order, and few of the others", () => {
    const { requests = [] } = playLink("one-order-in-twenty-fails", "phone").telemetry;
    const getUsage = (hasFailed: boolean): number => {
      const orders = requests.filter((order) => order.hasFailed === hasFailed);
      return orders.filter(({ fields }) => fields["gift-delivery"] === "used").length / orders.length;
    };
    expect(getUsage(true)).toBe(1);
    expect(getUsage(false)).toBeLessThan(0.15);
  });

  it("take access points offline again when the gateway stops", () => {
    const fixed = "phone,act.limit-queue:gateway:100,wait,wait";
    const online = [fixed, `${fixed},act.drain:gateway:1`].map((link) => playLink("access-points-are-offline", link));
    expect(online.map(({ served }) => served)).toEqual([1, 0]);
  });

  it("never show more retries than attempts", () => {
    for (const link of ["phone", "phone,wait", "phone,wait,wait"]) {
      const { calls } = playLink("access-points-are-offline", link).telemetry;
      expect(calls.filter(({ rate, retryRate }) => retryRate > rate)).toEqual([]);
    }
  });

  describe.each(bookDrills)("%s", (id, drill, { fingerprint, outcomes }) => {
    it("links to a chapter and a claim that exist", () => {
      const { chapter, claim } = drill.debrief;
      expect(existsSync(new URL(`${chapter}.md`, bookUrl))).toBe(true);
      expect(claim === undefined || existsSync(new URL(`evidence/${claim}.json`, bookUrl))).toBe(true);
    });

    it("matches its stored outcomes", () => {
      expect(fingerprint, `Run: npx --no-install fieldbook drill check book/drills/${id}.drill.yaml --write`).toBe(
        computeFingerprint(drill),
      );
    });

    it("offers every verb", () => {
      expect(listPaletteVerbs(drill).filter(({ targets }) => targets.length > 0)).toHaveLength(12);
    });

    it("can be won, but by at most 20% of single actions unless waiting is the lesson", () => {
      for (const [attempt, variant] of listVariants(drill).entries()) {
        const winners = listSingleOutcomes(variant, pickVariant(outcomes, attempt)).filter(({ wins }) => wins);
        expect(winners.length).toBeGreaterThan(0);
        expect(winners.some(({ name }) => name === "Wait")).toBe(variant.waits);
        expect(variant.waits || winners.length <= variant.actions.length / 5).toBe(true);
      }
    });

    it("plays every action in old links", () => {
      for (const action of releasedActions[id]!.split(" ")) {
        const { phase, steps } = computeProgress(
          drill,
          readMoves(`phone,act.${action}.all,hand-over,tell.0,explain.1`, drill),
        );
        expect([phase, steps.length > 0], action).toEqual(["debrief", true]);
      }
    });
  });
});
