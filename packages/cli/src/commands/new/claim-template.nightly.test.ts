import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook } from "@fieldbook/content";
import { claim as checkClaim } from "@fieldbook/lab";
import { readEvidence } from "@fieldbook/lab/node";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { withBookCopy } from "../book-copy.fixture.ts";
import { findTemplate } from "./claim-template.ts";
import { draftChapterFiles } from "./new-chapter.ts";
import { readCustomSystem } from "./custom-system.ts";
import { writeValidated } from "./validate-draft.ts";

const read = (file: string): string => readFileSync(join(bookDir, file), "utf8");

describe("a claim generated from a system", () => {
  it("measures how often the bug causes a violation, with the correct system as the control", () => {
    const template = checkClaim(findTemplate("raft/half-elects", []));
    expect(template).toMatchObject({
      parameters: { mistake: "half-elects" },
      expect: { kind: "violated", property: "election-safety" },
      description: expect.stringContaining("In some runs, two leaders were elected in the same term.") as string,
      control: { parameters: { mistake: "none" }, expect: { kind: "holds", property: "election-safety" } },
      figure: { kind: "runs", runs: 100 },
      slider: { parameter: "strength" },
    });
    const { runs } = template.figure as { runs: number };
    const violated = Array.from({ length: runs }, (_, index) =>
      template.experiment.run(template.parameters, index + 1, ["election-safety"]),
    ).filter(({ verdicts }) => verdicts["election-safety"]?.verdict === "violated").length;
    expect(violated).toBeGreaterThan(0);
    expect(violated).toBeLessThan(runs / 10);
  });

  it("shows a single run if violations are rare", () => {
    expect(checkClaim(findTemplate("single-decree-paxos/acceptance-not-durable", []))).toMatchObject({
      description: expect.stringContaining("the bug caused a violation.") as string,
      figure: { kind: "operations" },
    });
  });

  it("uses the scripted run for a bug that random faults don't trigger", () => {
    const template = checkClaim(findTemplate("raft/vote-not-durable", []));
    expect(template).toMatchObject({
      parameters: { mistake: "vote-not-durable" },
      expect: { kind: "violated", property: "linearizable", seeds: 1 },
      description: expect.stringContaining("a client got an incorrect result.") as string,
      control: { expect: { kind: "holds", property: "linearizable", seeds: 1 } },
      figure: { kind: "operations" },
    });
  });

  it("shows the whole run if no response was incorrect", () => {
    expect(checkClaim(findTemplate("swim/nobody-else-is-asked", []))).toMatchObject({
      expect: { kind: "violated", property: "recovers" },
      description: expect.stringContaining("the system didn't recover after the faults ended.") as string,
      figure: { kind: "picture" },
    });
  });

  it("suggests next steps for a bug with no known impact", () => {
    expect(() => findTemplate("lease-with-fencing/two-loans-for-one-asking", [])).toThrow(
      /^The mutant "two-loans-for-one-asking" didn't affect a client .* These do: no-fencing, .*\n.*: fieldbook shrink lease-with-fencing --mutant two-loans-for-one-asking\n.*docs\/contributing\/scenarios\.md/,
    );
  });
});

describe("a chapter with its own experiment", { timeout: 120_000 }, () => {
  const { writeTempFile } = useTempDir();
  // The example system from the manual.
  const manual = readFileSync(join(bookDir, "..", "docs", "reference/system-api.md"), "utf8");
  const code = /```ts run\n(?<code>.*?)\nconsole/s.exec(manual)!.groups!["code"]!;
  const file = writeTempFile("tickets.ts", code.replace(", runSystem, searchSeeds", ""));

  it.each([
    ["raft/vote-not-durable", "first-claim-run", "  experiment: firstClaimRun,\n"],
    [`${file}#tickets/forgets`, "tickets", "  experiment: systemExperiment(tickets),\n"],
  ])("from %s produces a valid book", (like, experiment, line) =>
    withBookCopy(async (book) => {
      const options = {
        title: "Mine",
        claim: "first-claim",
        like,
        customSystem: await readCustomSystem(like),
        existingClaims: claims,
        read,
      };
      const { files, claim } = draftChapterFiles("physics/mine", { ...options, today: "2026-12-30" });
      await writeValidated(files, claim, "2026-11-23", book);
      const index = (await import(pathToFileURL(join(book, "index.ts")).href)) as { readonly claims: typeof claims };
      expect(() => assembleBook(book, index.claims)).not.toThrow();
      expect(index.claims.find(({ id }) => id === "first-claim")?.experiment.id).toBe(experiment);
      expect(readFileSync(join(book, "physics/claims/mine.claims.ts"), "utf8")).toContain(line);
      expect(readEvidence(join(book, "evidence"), "first-claim")?.sides).toMatchObject({
        claim: { met: true },
        control: { met: true },
      });
    }),
  );

  it("can start from a system without naming a mutant", async () => {
    const custom = await readCustomSystem(file);
    expect(() => checkClaim(findTemplate(file, claims, custom))).not.toThrow();
    const { files } = draftChapterFiles("physics/mine", {
      today: "2026-12-30",
      title: "Mine",
      like: file,
      customSystem: custom,
      existingClaims: claims,
      read,
    });
    expect(files.get("physics/claims/mine.claims.ts")).toContain("  experiment: systemExperiment(tickets),\n");
  });

  it("doesn't replace another experiment", async () => {
    const raft = writeTempFile("raft.ts", readFileSync(file, "utf8").replace('id: "tickets"', 'id: "raft"'));
    const custom = await readCustomSystem(raft);
    expect(() => findTemplate(raft, claims, custom)).toThrow('The handbook already has an experiment "raft".');
  });
});
