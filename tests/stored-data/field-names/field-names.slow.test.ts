// Files with the field names that 0.10.0 read and wrote. Its commands wrote the JSON files, the pin, and `base/`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { computeFingerprint, readDrill, shuffle } from "@fieldbook/drills";
import type { StoredOutcomes } from "@fieldbook/drills";
import { readEvidence } from "@fieldbook/lab/node";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../../packages/cli/src/fieldbook.fixture.ts";

const locate = (name: string): string => join(import.meta.dirname, "testdata", "0.10.0", name);
const read = (name: string): string => readFileSync(locate(name), "utf8");
const { dir: tempDir, writeTempFile } = useTempDir();

describe("evidence", () => {
  it.each([
    ["acme/evidence", "a-short-queue-works"],
    ["acme/evidence", "twenty-hard-dependencies"],
    ["evidence", "more-nodes-less-done"],
  ])("in %s keeps everything about %s", (dir, id) => {
    const { claim, description, sides, figure } = readEvidence(locate(dir), id)!;
    const converted = JSON.stringify({ claim, description, sides, figure: figure?.shown });
    expect(converted).not.toContain('"says"');
    const stored: unknown = JSON.parse(read(`${dir}/${id}.json`));
    expect(
      JSON.parse(
        converted.replaceAll(/"(description|message)":/g, '"says":').replace('"visualization":', '"picture":'),
      ),
    ).toEqual(stored);
  });

  it("has a message for each result, and a description for each figure", () => {
    const text = expect.any(String) as string;
    expect(readEvidence(locate("acme/evidence"), "a-short-queue-works")).toMatchObject({
      description: "With a short queue, devices reconnect in time.",
      sides: { claim: { message: text }, control: { message: text } },
      figure: { shown: { result: { verdicts: { nearIdeal: { message: text } } } } },
    });
    expect(readEvidence(locate("evidence"), "more-nodes-less-done")).toHaveProperty(
      "figure.shown.drawing.visualization.description",
      text,
    );
  });

  it("keeps its figure and its proof if they're in the claim's own file, as in the first format", () => {
    const [dir, id] = [join(import.meta.dirname, "testdata", "self-contained"), "a-log-whose-hashes-fit-can-be-forged"];
    const converted = JSON.stringify(readEvidence(dir, id));
    expect(converted).not.toContain('"says"');
    const { seal: _, ...stored } = JSON.parse(readFileSync(join(dir, `${id}.json`), "utf8")) as { seal: string };
    expect(stored).toHaveProperty("figure.shown");
    expect(JSON.parse(converted.replaceAll(/"(description|message)":/g, '"says":'))).toEqual(stored);
  });

  it("is still rejected if it was edited", () => {
    writeTempFile("edited/_proofs.json", read("evidence/_proofs.json"));
    const text = read("evidence/more-nodes-less-done.json").replace('"says": "', '"says": "Maybe. ');
    writeTempFile("edited/more-nodes-less-done.json", text);
    expect(() => readEvidence(join(tempDir, "edited"), "more-nodes-less-done")).toThrow("was edited");
  });
});

describe("a drill", () => {
  const text = read("shop.drill.yaml");

  it("is the same as one with the current keys", () => {
    const current = text
      .replace("evening:", "order:")
      .replace("rings:", "pagedAt:")
      .replace("right:", "correct:")
      .replaceAll(/asks:|says:(?= (The fan|Dust|Rain))/g, "text:")
      .replaceAll("says:", "description:");
    const drill = readDrill(text, "shop.drill.yaml");
    expect(drill).toEqual(readDrill(current, "shop.drill.yaml"));
    expect(drill).toMatchObject({ order: 3, pagedAt: 120_000_000, question: { text: "Why?" } });
  });

  it("uses `order` if it also has `evening`", () => {
    expect(readDrill(`${text}order: 5\n`, "shop.drill.yaml").order).toBe(5);
  });

  it("lists its actions and answers in the order that 0.10.0 did", () => {
    const { actions, question } = readDrill(text, "shop.drill.yaml");
    const listChoices = (attempt: number): string =>
      [
        ...shuffle(actions, attempt).map(({ id }) => id),
        ...shuffle(question.answers, attempt).map((answer) => answer.text),
      ].join(" ");
    expect([0, 1, 3, 4, 5].map(listChoices)).toEqual([
      "pray clean move Dust Rain",
      "clean move pray Rain Dust",
      "clean pray move Dust Rain",
      "pray move clean Rain Dust",
      "pray clean move Rain Dust",
    ]);
  });

  it("still matches its stored outcomes", () => {
    const { fingerprint } = JSON.parse(read("shop.drill.json")) as StoredOutcomes;
    expect(computeFingerprint(readDrill(text, "shop.drill.yaml"))).toBe(fingerprint);
  });
});

it("an edition's pin and overrides are still valid", { timeout: 60_000 }, async () => {
  expect(await runFieldbook("edition", "check", locate("acme"), "--strict")).toMatchObject({ code: 0 });
});

it("a downloaded exercise solution still passes", async () => {
  const solution = writeTempFile("pay-once.ts", read("pay-once.ts.txt"));
  const { code, out } = await runFieldbook("campaign", solution, "--runs", "20", "--threads", "1", "--json");
  expect([code, JSON.parse(out)]).toMatchObject([0, { runs: 20, violated: 0 }]);
});
