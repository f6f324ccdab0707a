import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findOrderFlaw } from "./certificate.ts";
import { checkLinearizable } from "./linearizable.ts";
import { models } from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import { readHistory } from "./read/read-history.ts";

const dir = new URL("../../../../../shared/histories/", import.meta.url);
const manifest = new URL("MANIFEST.tsv", dir);
const hasManifest = existsSync(manifest);

interface RecordedCase {
  readonly file: string;
  readonly model: ModelName;
  readonly expected: "holds" | "violated";
}

const inferModel = (description: string): ModelName | undefined => {
  if (description.startsWith("kv ")) return "kv";
  return (["cas-register", "mutex", "bank", "counter", "set"] as const).find(
    (name) => description.split(" ")[0] === name,
  );
};

function listSupportedHistories(): readonly RecordedCase[] {
  const [, ...rows] = readFileSync(manifest, "utf8").trim().split("\n");
  return rows.flatMap((row) => {
    const [file = "", , , description = "", verdict = ""] = row.split("\t");
    const model = inferModel(description);
    if (model === undefined) return [];
    const holds = verdict.startsWith("linearizable") || verdict.startsWith("valid");
    return [{ file, model, expected: holds ? "holds" : "violated" }];
  });
}

test.runIf(hasManifest)(
  `recorded histories get their published verdicts${hasManifest ? "" : " (../shared is missing)"}`,
  () => {
    const recorded = listSupportedHistories();
    expect(recorded.length).toBeGreaterThan(50);
    for (const { file, model, expected } of recorded) {
      const { history } = readHistory(readFileSync(new URL(file, dir), "utf8"), { model });
      const verdict = checkLinearizable(history, models[model]);
      expect(verdict.verdict, file).toBe(expected);
      if (verdict.verdict === "holds") {
        expect(findOrderFlaw(history, models[model], verdict.order, "real-time"), file).toBeUndefined();
      }
      if (verdict.verdict !== "violated") continue;
      const core = verdict.contradiction.operations.map((index) => history[index]!);
      expect(core.length, file).toBeLessThan(16);
      expect(checkLinearizable(core, models[model]).verdict, file).toBe("violated");
    }
  },
);
