import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook, parseCourse, parseSources } from "@fieldbook/content";
import { readEvidence } from "@fieldbook/lab/node";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { withBookCopy } from "../book-copy.fixture.ts";
import { findClaimTasks } from "./claim-tasks.ts";
import { findExperimentCode } from "./experiment-code.ts";
import { findPlaceholders } from "../doctor/doctor-placeholders.ts";
import { draftChapterFiles, placeholders } from "./new-chapter.ts";
import { generateClaimCode, draftClaimFiles } from "./new-claim.ts";
import { draftSourceFile, readWork } from "./new-source.ts";
import { writeValidated } from "./validate-draft.ts";

const { dir: scratch, writeTempFile } = useTempDir();

const read = (file: string): string => {
  if (!existsSync(join(bookDir, file))) throw new Error(`${file} doesn't exist.`);
  return readFileSync(join(bookDir, file), "utf8");
};

describe("a new chapter", () => {
  const options = { title: "Caches: a <promise>", existingClaims: claims, read, today: "2026-12-30" };
  const { files, claim } = draftChapterFiles("operate/caching", { ...options, like: "twenty-hard-dependencies" });

  it("passes the whole book's checks", () => {
    const book = join(scratch, "book");
    cpSync(bookDir, book, { recursive: true, filter: (path) => !path.includes("node_modules") });
    for (const [file, text] of files) writeFileSync(join(book, file), text);
    const { parts } = assembleBook(book, [...claims, { id: claim, sources: ["treynor-2017"] }]);
    const chapter = parts.flatMap((part) => part.chapters).find(({ id }) => id === "operate/caching");
    expect(chapter).toMatchObject({ title: "Caches: a <promise>", ring: "assess", claims: ["caching-first-claim"] });
    expect(chapter?.published).toBe("2026-12-30");
    expect(chapter?.numbers).toMatchObject([{ text: "20", of: "dependencies" }]);
    expect(parts.find(({ id }) => id === "operate")?.chapters.at(-1)?.id).toBe("operate/caching");
  });

  it("becomes a step of the course and changes nothing else there", () => {
    const text = files.get("course.yaml") ?? "";
    const keys = parseCourse(text, "course.yaml").units.flatMap(({ steps }) => steps.map(({ key }) => key));
    expect(keys[keys.indexOf("chapter:operate/caching") + 1]).toMatch(/^drill:/);
    expect(parse(text.replace("      - chapter: operate/caching\n", ""))).toEqual(parse(read("course.yaml")));
  });

  it("has placeholders that `fieldbook doctor` finds", () => {
    const text = files.get("operate/caching.md") ?? "";
    expect(findPlaceholders(text).map((match) => match.text)).toEqual(placeholders);
    expect(findPlaceholders(read("operate/queues.md"))).toEqual([]);
    const tasks = findClaimTasks(files.get("operate/claims/caching.claims.ts") ?? "");
    expect(tasks.map((task) => task.text.split(" ")[0])).toEqual(["Write", "Change", "Cite"]);
    expect(findClaimTasks(read("operate/claims/queues.claims.ts"))).toEqual([]);
  });

  it("accepts a custom ID for its first claim", () => {
    const custom = draftChapterFiles("operate/caching", { ...options, claim: "cold-start", like: "raft/half-elects" });
    expect(custom.claim).toBe("cold-start");
    expect(custom.files.get("operate/caching.md")).toContain('::claim{id="cold-start"}');
    expect(custom.files.get("operate/claims/caching.claims.ts")).toContain('id: "cold-start"');
  });

  it("is imported in the claims index, next to the rest of its part", () => {
    const index = files.get("index.ts") ?? "";
    expect(index).toContain(
      'import { claims as operateCaching } from "./operate/claims/caching.claims.ts";\nimport { claims as delivery }',
    );
    expect(index).toMatch(
      /"book\/operate\/claims\/fleet\.claims\.ts": fleet,\n {2}"book\/operate\/claims\/caching\.claims\.ts": operateCaching,/,
    );
  });

  it.each([
    ["operate/queues", "twenty-hard-dependencies", 'Chapter "operate/queues" already exists.'],
    [
      "nowhere/x",
      "twenty-hard-dependencies",
      'Unknown part "nowhere". Parts: operate, physics, robust, secure, change, cases.',
    ],
    ["caching", "twenty-hard-dependencies", "A chapter ID is its part and file name"],
    ["operate/../x", "twenty-hard-dependencies", "A chapter ID is its part and file name"],
    ["operate/x", "no-such-claim", 'Unknown claim or system "no-such-claim".'],
    [
      "operate/x",
      "raft/sleeps",
      'The system "raft" has no mutant "sleeps". For a full list, run: fieldbook run raft --help',
    ],
  ])("rejects %s with --like %s", (id, like, message) => {
    expect(() => draftChapterFiles(id, { ...options, like })).toThrow(message);
  });
});

describe("the generated files", { timeout: 120_000 }, () => {
  const base = { existingClaims: claims, like: "large-batches-fail" };

  it("form a valid book for any chapter, owner, and claim name", () =>
    withBookCopy(async (book) => {
      const drafted = new Map<string, string>();
      const options = { ...base, read: (file: string) => drafted.get(file) ?? read(file) };
      const chapters = [
        { id: "physics/queues", title: "Queues", owner: "'Ann' \"of\" Ops" },
        { id: "operate/default", title: "The default", owner: "- Ann" },
        { id: "operate/2pc", title: "Two: phases", owner: "Platform: SRE #1" },
      ];
      let lastClaim = "";
      for (const { id, ...custom } of chapters) {
        const { files, claim } = draftChapterFiles(id, { ...options, ...custom, today: "2026-12-30" });
        for (const [file, text] of files) drafted.set(file, text);
        lastClaim = claim;
      }
      const ids = ["default", "2pc", "find-experiment"];
      for (const id of ids) {
        const files = draftClaimFiles(id, { ...options, chapter: "operate/queues" });
        for (const [file, text] of files) drafted.set(file, text);
      }
      await writeValidated(drafted, lastClaim, "2026-11-23", book);
      const index = (await import(pathToFileURL(join(book, "index.ts")).href)) as { readonly claims: typeof claims };
      const savedChapters = assembleBook(book, index.claims).parts.flatMap((part) => part.chapters);
      for (const chapter of chapters) {
        expect(savedChapters.find(({ id }) => id === chapter.id)).toMatchObject({ ...chapter, ring: "assess" });
      }
      expect(savedChapters.find(({ id }) => id === "operate/queues")?.claims).toEqual(expect.arrayContaining(ids));
      expect(readEvidence(join(book, "evidence"), lastClaim)?.sides.control.met).toBe(true);
    }));

  it.each([
    ["", "Ann"],
    ["Caches", " "],
  ])("aren't written for the title %j and the owner %j", (title, owner) =>
    withBookCopy(async (book) => {
      const { files, claim } = draftChapterFiles("operate/caching", {
        ...base,
        read,
        today: "2026-12-30",
        title,
        owner,
      });
      await expect(writeValidated(files, claim, "2026-11-23", book)).rejects.toThrow(
        /^Nothing was written, because the book would no longer pass its checks\. book\/.*: "(title|owner)" is invalid/,
      );
      expect(existsSync(join(book, "operate/caching.md"))).toBe(false);
      expect(readFileSync(join(book, "parts.yaml"), "utf8")).toBe(read("parts.yaml"));
    }),
  );
});

describe("a new claim", () => {
  const options = { chapter: "operate/fleet", existingClaims: claims, read };

  it("goes before the chapter's summary and at the end of its claims file", () => {
    const files = draftClaimFiles("our-fleet", { ...options, like: "abd-is-linearizable" });
    expect(files.get("operate/fleet.md")).toContain('\n::claim{id="our-fleet"}\n\n## Summary');
    const code = files.get("operate/claims/fleet.claims.ts") ?? "";
    expect(code).toMatch(/, ourFleet\];\s*$/);
    expect(code).toContain(
      'import { agrees, claim, differs, holds, quorumRegisterExperiment, violated } from "@fieldbook/lab";',
    );
  });

  it("extends an import that the formatter has wrapped over several lines", () => {
    const readWrapped = (file: string): string =>
      read(file).replace(/import \{ ([^}]+) \} from "@fieldbook\/lab"/, 'import {\n  $1,\n} from "@fieldbook/lab"');
    const like = "abd-is-linearizable";
    expect(readWrapped("operate/claims/fleet.claims.ts")).toContain(',\n} from "@fieldbook/lab"');
    expect(draftClaimFiles("our-fleet", { ...options, like, read: readWrapped })).toEqual(
      draftClaimFiles("our-fleet", { ...options, like }),
    );
  });

  it("can copy any claim in the book under a new ID", () => {
    for (const template of claims) {
      const experiment = findExperimentCode(template, read);
      const code = generateClaimCode("copy-of-it", template, experiment);
      expect(code).toContain(`  experiment: ${experiment.code},\n`);
      expect(code).toContain(`expect: ${template.expect.kind}("`);
      expect(code).toContain(JSON.stringify(template.description));
    }
  });

  it("goes into a claims file next to the chapter, if the book has that layout", () => {
    const nested = "operate/claims/fleet.claims.ts";
    const flat = "operate/fleet.claims.ts";
    const readFlat = (file: string): string =>
      read(file.replace(/^operate\/(?=fleet.*\.ts$)/, "operate/claims/")).replaceAll(nested, flat);
    const files = draftClaimFiles("our-fleet", { ...options, like: "perfect-store", read: readFlat });
    expect(files.get(flat)).toContain('id: "our-fleet"');
  });

  it("imports its scripted scenario", () => {
    const like = "semi-synchronous-loses-the-last-minute";
    const code = draftClaimFiles("our-fleet", { ...options, like }).get("operate/claims/fleet.claims.ts");
    expect(code).toContain('import { lastMinute } from "../../physics/scenarios/replication.scenario.ts";\n');
    const chapter = draftChapterFiles("physics/standby", {
      title: "Standby",
      like,
      existingClaims: claims,
      read,
      today: "2026-12-30",
    });
    const claimsFile = chapter.files.get("physics/claims/standby.claims.ts");
    expect(claimsFile).toContain('import { lastMinute } from "../scenarios/replication.scenario.ts";\n');
    expect(claimsFile).toContain("  experiment: lastMinute,\n");
  });

  it("is rejected if its ID is taken", () => {
    expect(() => draftClaimFiles("jitter-spreads-a-wave", { ...options, like: "perfect-store" })).toThrow(
      'Claim "jitter-spreads-a-wave" already exists.',
    );
  });
});

describe("a new source", () => {
  const sources = read("sources.yaml");
  const context = { topic: "consensus", level: "research", today: "2026-11-23", sources };
  const bibtex = writeTempFile(
    "raft.bib",
    "@inproceedings{x, author={Diego Ongaro and John Ousterhout}, title={In Search of an Understandable Consensus Algorithm}, booktitle={2014 USENIX Annual Technical Conference}, year={2014}, pages={305--319}, url={https://www.usenix.org/x}}",
  );

  it("comes from BibTeX", async () => {
    const text = draftSourceFile("raft-paper", await readWork({ bibtex, ...context }), context);
    expect(parseSources(text, "book/sources.yaml").get("raft-paper")).toMatchObject({
      authors: ["Diego Ongaro", "John Ousterhout"],
      citedAs: expect.stringMatching(/^Ongaro and Ousterhout 2014[ab]?$/) as string,
      container: "2014 USENIX Annual Technical Conference, 305–319",
      checked: "2026-11-23",
      topic: "consensus",
    });
  });

  it("comes from CSL-JSON", async () => {
    const csl = join(scratch, "raft.json");
    const work = {
      type: "article-journal",
      author: [{ family: "Ames", given: "Ann" }],
      title: "T",
      "container-title": "J",
      issued: { "date-parts": [[2020, 3]] },
      DOI: "10.1145/33.44",
      abstract: "left out",
    };
    writeFileSync(csl, JSON.stringify([work]));
    const text = draftSourceFile("ames-2020", await readWork({ csl, ...context }), context);
    expect(parseSources(text, "book/sources.yaml").get("ames-2020")?.link).toBe("https://doi.org/10.1145/33.44");
  });

  it.each([
    [
      "arXiv's format",
      "@misc{x, title={A \\emph{Lease} of {Life}}, author={Ada Writer and Bo Second}, year={2021}, eprint={2101.00001}, archivePrefix={arXiv}}",
      { title: "A Lease of Life", container: "arXiv:2101.00001", link: "https://arxiv.org/abs/2101.00001" },
    ],
    [
      "a truncated author list",
      "@inproceedings{x, title={T}, author={Writer, Ada and Second, Bo and others}, booktitle={P}, year={2016}, url={https://a.example/}}",
      { authors: ["Ada Writer", "Bo Second", "et al."], citedAs: "Writer et al. 2016" },
    ],
    [
      "one author and others",
      "@inproceedings{x, title={T}, author={Writer, Ada and others}, booktitle={P}, year={2016}, url={https://a.example/}}",
      { citedAs: "Writer et al. 2016" },
    ],
    [
      "a DOI written as a link",
      "@article{x, title={T}, author={Ada Writer}, journal={J}, year=2016, doi={https://doi.org/10.1145/3.4}, url={https://a.example/}}",
      { link: "https://doi.org/10.1145/3.4" },
    ],
    [
      "a web page",
      "@misc{x, title={T}, author={Ada Writer}, year=2016, url={https://www.a.example/b}}",
      { container: "a.example", link: "https://www.a.example/b" },
    ],
  ])("comes from BibTeX with %s", async (_, text, expected) => {
    const file = writeTempFile("odd.bib", text);
    const updated = draftSourceFile("writer", await readWork({ bibtex: file, ...context }), context);
    expect(parseSources(updated, "book/sources.yaml").get("writer")).toMatchObject(expected);
  });

  it("lets options override the file", async () => {
    const options = { bibtex, type: "report", title: "Another title", year: "2015", ...context };
    expect(await readWork(options)).toMatchObject({
      type: "report",
      title: "Another title",
      issued: { "date-parts": [[2015]] },
      author: [{ family: "Ongaro" }, { family: "Ousterhout" }],
    });
  });

  it.each([
    [{ "date-parts": [["2021", "3", 4]], season: "1" }, [2021, 3, 4]],
    [{ "date-parts": [["2021"]] }, [2021]],
    [{ raw: "2021-03" }, [2021, 3]],
    [{ literal: "March 2021" }, [2021]],
    ["2021/03/04", [2021, 3, 4]],
  ])("comes from CSL-JSON with the date %j", async (issued, parts) => {
    const csl = writeTempFile(
      "zotero.json",
      JSON.stringify([{ type: "document", title: "<i>T</i>", issued, DOI: "doi:10.1145/3.4" }]),
    );
    expect(await readWork({ csl, ...context })).toEqual({
      type: "article",
      title: "T",
      issued: { "date-parts": [parts] },
      DOI: "10.1145/3.4",
    });
  });

  it("comes from manually entered fields and a DOI", async () => {
    const work = await readWork({
      author: ["Ames, Ann"],
      title: "T",
      container: "J",
      year: "2020",
      doi: "https://doi.org/10.1145/3.4",
      ...context,
    });
    const source = parseSources(draftSourceFile("ames-2020", work, context), "book/sources.yaml").get("ames-2020");
    expect(source).toMatchObject({ citedAs: "Ames 2020", link: "https://doi.org/10.1145/3.4" });
  });

  it("is detected as a duplicate by DOI or title", async () => {
    const byTitle = await readWork({
      author: ["X"],
      title: "the calculus of service availability.",
      container: "J",
      year: "2017",
      url: "https://x.example/",
      ...context,
    });
    expect(() => draftSourceFile("x-2017", byTitle, context)).toThrow('This source already exists as "treynor-2017"');
    const byDoi = await readWork({
      author: ["X"],
      title: "Other",
      container: "J",
      year: "1990",
      doi: "10.1145/78969.78972",
      ...context,
    });
    expect(() => draftSourceFile("x-1990", byDoi, context)).toThrow('This source already exists as "herlihy-1990"');
  });

  it("is rejected if incomplete, with the missing fields", async () => {
    const work = await readWork({
      author: ["Ames, Ann"],
      title: "T",
      container: "J",
      url: "https://x.example/",
      ...context,
    });
    expect(() => draftSourceFile("ames-2020", work, context)).toThrow(`"ames-2020.issued" is invalid: it's missing.`);
    expect(() => draftSourceFile("treynor-2017", work, context)).toThrow('Source "treynor-2017" already exists.');
  });

  it("is rejected if the file isn't valid BibTeX or JSON", async () => {
    const broken = writeTempFile("broken", "@inproceedings{x, author={");
    await expect(readWork({ bibtex: broken, ...context })).rejects.toThrow("isn't BibTeX");
    await expect(readWork({ csl: broken, ...context })).rejects.toThrow("isn't JSON");
  });
});
