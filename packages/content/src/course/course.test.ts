import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseEdition } from "../editions/edition-file.ts";
import { catchContentError } from "../small-book.fixture.ts";
import { checkCourse } from "./check-course.ts";
import type { Catalog, CatalogEntry } from "./check-course.ts";
import { parseCourse, toStepKey } from "./course-file.ts";
import type { Locate } from "./course-file.ts";
import { buildEditionCourse } from "./edition-course.ts";

const text = `units:
  - id: one
    title: One
    goal: Start.
    steps:
      - chapter: a/first
      - lab: raft
      - chapter: a/second
        needs: [a/first]
      - exercise: pay
      - drill: outage
  - id: two
    title: Two
    goal: Finish.
    buildsOn: [one]
    steps:
      - chapter: b/third
tracks:
  start: { title: Start here, steps: [{ lab: raft }] }
  manager: [{ chapter: a/first, ask: Why? }]
  executive: []
appendix:
  - chapter: b/methods
`;

const entries: readonly CatalogEntry[] = [
  { kind: "chapter", id: "a/first" },
  { kind: "chapter", id: "a/second" },
  { kind: "chapter", id: "b/third" },
  { kind: "chapter", id: "b/methods" },
  { kind: "lab", id: "raft" },
  { kind: "exercise", id: "pay", chapter: "a/second" },
  { kind: "drill", id: "outage", chapter: "a/first" },
];

const toCatalog = (list: readonly CatalogEntry[]): Catalog =>
  new Map(list.map((entry) => [toStepKey(entry.kind, entry.id), entry]));

const check = (course: string): void => checkCourse(parseCourse(course, "course.yaml"), toCatalog(entries));

describe("the short book's check", () => {
  const bridge = "    - { from: a/first, to: a/second, text: And then? }\n";
  const withShortBook = `shortBook:
  parts:
    - { title: Both, summary: All of it., units: [one, two] }
  bridges:
${bridge}${text.replaceAll(/ {6}- chapter: .*/g, "$&\n        core: true")}`;

  it("accepts parts and bridges that follow the course", () => {
    expect(() => check(withShortBook)).not.toThrow();
  });

  it.each([
    ["[one, two]", "[two, one]", `course.yaml:3: The unit "two" doesn't come next in the short book.`],
    ["to: a/second", "to: b/third", `course.yaml:5: The lesson "b/third" doesn't come right after "a/first".`],
    ["to: a/second", "to: b/methods", `course.yaml:5: "b/methods" isn't a core chapter.`],
    [bridge, bridge + bridge, 'course.yaml:6: "a/first" already has a bridge.'],
    ["text:", "figure: { file: a.png, alt: A, caption: B }, text:", "expected PART/figures/NAME.svg"],
  ])("rejects %j as %j", (from, to, message) => {
    expect(catchContentError(() => check(withShortBook.replace(from, to))).message).toContain(message);
  });
});

describe("an optional chapter", () => {
  const withLessons = text.replaceAll(/- chapter: (?:a\/first|b\/third)/g, "$&\n        core: true");
  const moved = withLessons.replace("needs: [a/first]", "$&\n        under: b/third");
  const listLessons = (course: string) => parseCourse(course, "course.yaml").units[0]!.steps.map(({ under }) => under);

  it("goes under the lesson above it or the one that it names, and takes its practice along", () => {
    expect(listLessons(withLessons)).toEqual([undefined, "a/first", "a/first", "a/first", "a/first"]);
    expect(listLessons(moved)).toEqual([undefined, "a/first", "b/third", "b/third", "b/third"]);
    expect(() => check(moved)).not.toThrow();
  });

  it.each([
    ["under: b/third", "under: b/methods", `course.yaml:9: "b/methods" isn't a core chapter.`],
    ["- exercise: pay", "- { exercise: pay, under: a/first }", '"pay" comes before its prerequisite "a/second"'],
    ["- chapter: b/third", "- under: a/first\n        chapter: b/third", `"b/third" is in the core, so it can't be`],
  ])("rejects %j replaced by %j", (before, after, message) => {
    expect(catchContentError(() => check(moved.replace(before, after))).message).toContain(message);
  });
});

describe("the course check", () => {
  it("accepts a complete course", () => {
    expect(() => check(text)).not.toThrow();
  });

  it.each([
    ["      - lab: raft\n", "", 'course.yaml:1: The lab "raft" is missing from the course. Add "- lab: raft"'],
    ["- drill: outage", "- lab: raft", 'course.yaml:11: The lab "raft" is already listed on line 7.'],
    ["- lab: raft\n", "- lab: rafts\n", 'course.yaml:7: Unknown lab "rafts".'],
    ["[a/first]", "[b/third]", 'course.yaml:8: The chapter "a/second" comes before its prerequisite "b/third".'],
    ["[a/first]", "[a/frist]", `needs "a/frist", which isn't in the course.`],
    ["[a/first]", "[a/first]\n        core: true", 'course.yaml:8: The core chapter "a/second" needs "a/first"'],
    ["drill: outage", "{ drill: outage, core: true }", 'course.yaml:11: The core drill "outage" needs "a/first"'],
    ["drill: outage", "{ drill: outage, suggested: true }", 'The suggested drill "outage" needs "a/first"'],
    ["[one]", "[two]", `The unit "two" builds on "two", which isn't an earlier unit.`],
    ["chapter: b/methods", "chapter: b/third", 'The chapter "b/third" is already listed on line 17.'],
    ["id: two", "id: one", 'Two units have the ID "one".'],
    ["- lab: raft\n", "- blurb: Raft\n", "A step must name exactly one"],
    ["{ chapter: a/first", "{ chapter: a/gone", 'course.yaml:20: Unknown chapter "a/gone".'],
  ])("rejects %j replaced by %j", (before, after, message) => {
    expect(catchContentError(() => check(text.replace(before, after))).message).toContain(message);
  });

  it("rejects an exercise that comes before its own chapter", () => {
    const swapped = text.replace("- exercise: pay", "- lab: raft").replace("- lab: raft", "- exercise: pay");
    expect(catchContentError(() => check(swapped)).message).toContain('"pay" comes before its prerequisite "a/second"');
  });
});

describe("an edition's course", () => {
  function buildUnits(course: unknown, list = entries) {
    const yaml = `title: Ours\nowner: Us\nbase: fieldbook\n${course === undefined ? "" : `course: ${JSON.stringify(course)}`}`;
    const plan = parseEdition(yaml, "edition.yaml");
    const parts = ["a", "b", "c"].map((id) => ({
      id,
      title: id,
      summary: id,
      chapters: list.filter((entry) => entry.id.startsWith(`${id}/`)),
    }));
    const locate: Locate = (...keys) => plan.locationOf("course", ...keys);
    const changes = plan.course === undefined ? [] : [{ ...plan.course, locate }];
    const { units } = buildEditionCourse(parseCourse(text, "course.yaml"), {
      catalog: toCatalog(list),
      parts,
      changes,
    });
    return units;
  }

  const arrange = (course: unknown, list = entries) =>
    buildUnits(course, list).map(({ id, steps }) => [id, ...steps.map((step) => step.id)]);

  it("places added pages and drills and drops hidden pages, without a course entry", () => {
    const list: readonly CatalogEntry[] = [
      ...entries.toSpliced(1, 0, { kind: "chapter", id: "a/ours" }).filter(({ id }) => id !== "b/third"),
      { kind: "chapter", id: "c/new" },
      { kind: "drill", id: "our-outage", chapter: "c/new" },
    ];
    expect(arrange(undefined, list)).toEqual([
      ["one", "a/first", "raft", "a/ours", "a/second", "pay", "outage"],
      ["c", "c/new", "our-outage"],
    ]);
  });

  it("puts the steps that it lists in the core, unless they opt out", () => {
    const steps = [{ lab: "raft" }, { drill: "outage", core: false }, { exercise: "pay", suggested: true }];
    const unit = buildUnits({ why: "A reason.", units: [{ id: "two", steps }] }).at(-1)!;
    expect(unit.steps.filter(({ isCore }) => isCore).map(({ id }) => id)).toEqual(["raft"]);
  });

  it.each([
    [{ id: "two", before: "one", steps: [{ chapter: "b/third" }] }, []],
    [{ id: "two", before: "one" }, ["two"]],
    [{ id: "two", before: "one", steps: [{ lab: "raft" }] }, ["two"]],
    [{ id: "two", title: "Two", steps: [{ lab: "raft" }] }, []],
    [{ id: "two", title: "Ours" }, ["two"]],
    [{ id: "two", goal: "Learn our stack." }, ["two"]],
    [{ id: "week", title: "Week 1", goal: "Onboard.", steps: [{ lab: "raft" }] }, ["week"]],
  ])("owns the units that it adds or rewords, and moved units with no lessons: %j", (unit, own) => {
    const units = buildUnits({ why: "A reason.", units: [unit] });
    expect(units.filter(({ isOwn }) => isOwn).map(({ id }) => id)).toEqual(own);
  });

  it("still owns the unit for an added part after a course entry adds a step to it", () => {
    const course = { why: "A reason.", units: [{ id: "c", steps: [{ lab: "raft" }] }] };
    const units = buildUnits(course, [...entries, { kind: "chapter", id: "c/new" }]);
    expect(units.filter(({ isOwn }) => isOwn).map(({ id }) => id)).toEqual(["c"]);
  });

  it("can move an appendix into a unit", () => {
    const units = [{ id: "two", steps: [{ chapter: "b/methods" }] }];
    expect(arrange({ why: "We write claims.", units }).at(-1)).toEqual(["two", "b/methods", "b/third"]);
  });

  it("adds units, moves steps, and removes steps", () => {
    const week = { id: "week", title: "Week 1", goal: "Onboard.", before: "one", steps: [{ drill: "outage" }] };
    const units = [week, { id: "two", before: "one", steps: [{ chapter: "a/second" }] }];
    expect(arrange({ why: "Onboarding.", units, remove: [{ lab: "raft" }] })).toEqual([
      ["week", "outage"],
      ["two", "a/second", "b/third"],
      ["one", "a/first", "pay"],
    ]);
  });

  it.each([
    [{ units: [{ id: "week" }] }, 'The new unit "week" needs a title and a goal.'],
    [{ units: [{ id: "two", before: "on" }] }, 'No other unit has the ID "on".'],
    [{ remove: [{ lab: "rafts" }] }, 'Unknown lab "rafts".'],
    [{ units: [{ id: "two", steps: [{ lab: "raft" }] }], remove: [{ lab: "raft" }] }, "is already listed"],
    [{ units: [{ id: "one", steps: [{ lab: "raft", needs: ["b/third"] }] }] }, "comes before its prerequisite"],
    [{ meeting: [{ replace: "gone", brief: "a/first", check: "a/first" }] }, 'The meeting has no question "gone".'],
    [{ tracks: { "On call": { title: "T", steps: [] } } }, "\"On call\" can't be a track's ID."],
    [{ tracks: { a: { title: "T", lead: "Ada", steps: [] } } }, "expected an email address"],
    [{ tracks: { a: { title: "T", lead: ["a@example.org, b@example.org"], steps: [] } } }, "expected an email address"],
    [{ tracks: { a: { title: "T", steps: [{ rehearsal: "gone" }] } } }, 'Unknown rehearsal "gone".'],
    [{ tracks: { a: { title: "T", steps: [{ lab: "raft" }, { lab: "raft" }] } } }, "is already listed"],
    [{ tracks: { manager: [{ chapter: "a/gone", ask: "Why?" }] } }, 'Unknown chapter "a/gone".'],
  ])("rejects %j", (change, message) => {
    const { message: actual } = catchContentError(() => arrange({ why: "A reason.", ...change }));
    expect(actual).toMatch(/^edition\.yaml:4: /);
    expect(actual).toContain(message);
  });

  it("has each step exactly once, regardless of which steps move", () => {
    const property = fc.property(fc.shuffledSubarray([...entries]), fc.constantFrom("one", "two"), (moved, id) => {
      const steps = moved.map((entry) => ({ [entry.kind]: entry.id }));
      const ids = arrange({ why: "A reason.", units: [{ id, steps }] }).flatMap((unit) => unit.slice(1));
      const expected = entries.filter((entry) => entry.id !== "b/methods" || moved.includes(entry));
      expect(ids.toSorted()).toEqual(expected.map((entry) => entry.id).toSorted());
    });
    fc.assert(property, { seed: 1, numRuns: 30 });
  });
});
