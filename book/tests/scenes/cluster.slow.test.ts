import { completeValues } from "@fieldbook/lab";
import { buildScript, selectEvents } from "@fieldbook/lab/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";
import { describe, expect, it } from "vitest";
import { claims } from "../../index.ts";

const readLast = (events: readonly SceneEvent[], of: string): string | undefined =>
  selectEvents(events, "state")
    .findLast((state) => state.of === of)
    ?.value.toString();

const parseVersion = (words = ""): number => Number(/v(\d+)/.exec(words)?.[1]);

/** Returns each read's period, the versions that its quorum reported, and the version it returned. */
const listReads = (events: readonly SceneEvent[]) =>
  selectEvents(events, "mark")
    .filter(({ name, label }) => name === "operation" && label?.endsWith("reads"))
    .map(({ of, at, until = Infinity }) => ({
      at,
      until,
      found: ["n1", "n2", "n3"].flatMap((node) => readLast(events, `${of}/${node}`) ?? []).map((v) => parseVersion(v)),
      returned: parseVersion(readLast(events, `${of}/result`)),
    }));

describe("the quorum scene", () => {
  const claim = claims.find(({ id }) => id === "overlapping-quorums-are-not-linearizable")!;
  const record = claim.experiment.record!;
  const { why, fixes } = buildScript(claim, claim.scene!, record);

  it("shows a read going back in time exactly when the checker finds a violation", () => {
    for (const shot of [why, ...fixes]) {
      const [first, second] = listReads(record(shot.values, shot.seed).events);
      expect(second!.at).toBeGreaterThanOrEqual(first!.until);
      expect(second!.until).toBeLessThanOrEqual(shot.still);
      expect(shot.result).toBe(`v${first!.returned}, then v${second!.returned}`);
      const { verdict } = claim.experiment.run(shot.values, shot.seed).verdicts["linearizable"]!;
      expect(verdict).toBe(second!.returned < first!.returned ? "violated" : "holds");
    }
  });

  it("shows a full quorum for every read, whose newest version is the one returned", () => {
    for (const { values } of [why, ...fixes]) {
      for (let seed = 1; seed <= 30; seed += 1) {
        for (const { found, returned } of listReads(record(values, seed).events)) {
          expect(found, `seed ${seed}`).toHaveLength(Number(values["read"]));
          expect(Math.max(...found), `seed ${seed}`).toBe(returned);
        }
      }
    }
  });
});

describe("the deposed leader recording, which an edition's scene can draw", () => {
  it("counts the same stale reads as the claim", () => {
    const claim = claims.find(({ id }) => id === "a-deposed-leader-gives-old-answers")!;
    for (const side of [claim, claim.control]) {
      const values = completeValues(claim, side);
      const [stale, reads] = readLast(claim.experiment.record!(values, 1).events, "stale")!.split(" of ").map(Number);
      expect((100 * stale!) / reads!).toBeCloseTo(claim.experiment.run(values, 1).metrics["staleReads"]!, 6);
    }
  });
});
