import type { Question } from "@fieldbook/content/browser";
import { expect, it } from "vitest";
import { buildRefresherPage, buildTakeawaysPage } from "../pages/recall-pages.ts";
import { renderLessonEnd } from "../sections/step-end.ts";
import { renderTakeaways } from "../sections/takeaways.ts";
import { planRecall } from "./recall.ts";
import { book } from "./site-book.fixture.ts";

const { lessons, ending } = planRecall(book);
const chapters = book.parts.flatMap((part) => part.chapters);
const questions = chapters.flatMap((chapter) =>
  chapter.blocks.flatMap((block) =>
    block.kind === "quote" && block.content.type === "question" ? { chapter, block, question: block.content } : [],
  ),
);

function getText(node: Question["children"][number]): string {
  if ("value" in node) return node.value;
  return "children" in node ? node.children.map((child) => getText(child)).join("") : "";
}

it("asks two questions above each Next, and only one in the first lesson", () => {
  const counts = lessons.map(({ lesson }) => {
    const [above] = renderLessonEnd(book, lesson.chapter).split('rel="next"');
    return above!.match(/class="question"/g)?.length;
  });
  expect(counts).toEqual([1, ...Array.from({ length: 19 }, () => 2)]);
});

it("brings back every lesson before the last, including burn rates and isolation levels", () => {
  const earlier = [...lessons.flatMap((lesson) => lesson.earlier ?? []), ...ending];
  expect(earlier.map(({ lesson }) => lesson.number).join(" ")).toBe(
    "1 1 2 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19",
  );
  expect([lessons[10]!, lessons[18]!].map((lesson) => lesson.earlier!.section.id)).toEqual([
    "alerting-on-the-burn-rate",
    "write-skew",
  ]);
  expect(lessons[10]!.earlier).not.toBe(lessons[7]!.questions[0]);
});

it("only names sections of the lesson's own text", () => {
  const unknown = questions.flatMap(({ chapter: { id, blocks }, question: { sections = [] } }) => {
    const lesson = blocks.slice(
      0,
      blocks.findIndex((block) => block.id === "in-production"),
    );
    return sections.filter((section) => !lesson.some((block) => block.id === section)).map((name) => `${id}#${name}`);
  });
  expect(unknown).toEqual([]);
});

it("never makes the right choice stand out as the longest", () => {
  const giveaways = questions.filter(({ question: { sections, grading, children } }) => {
    if (sections === undefined || children[1]?.type !== "list") return false;
    const lengths = children[1].children.map((choice) => getText(choice).length);
    const [right] = lengths.splice(grading!.accept[0], 1);
    return right! > Math.max(...lengths) + 4;
  });
  expect(giveaways.map(({ question }) => question.grading!.id)).toEqual([]);
});

it("asks about each stage of the last lesson's Monday in its text, and nowhere else", () => {
  const inText = questions.filter(({ block, question }) => question.sections?.includes(block.section ?? ""));
  expect(inText.map(({ chapter }) => chapter.id)).toEqual(Array.from({ length: 5 }, () => "operate/fleet"));
  expect(buildRefresherPage(book).html).not.toContain("asked-monday-");
});

it("folds each answer, which links to its section and to nothing that's only on the lesson's page", () => {
  const { html } = buildRefresherPage(book);
  for (const { lesson, grading, section } of lessons.flatMap((recall) => recall.questions)) {
    const answer = /<details>.*?<\/details>/s.exec(html.split(`id="asked-${grading.id}"`)[1]!)![0];
    expect(answer).toContain(`href="/${lesson.chapter.id}/#${section.id}"`);
    expect(answer).not.toMatch(/href="[#?]| id=/);
  }
});

it("ends with a rule from each lesson, three things to do, and a rehearsal", () => {
  const { html } = buildTakeawaysPage(book);
  expect(html.match(/<li value=/g)).toHaveLength(20);
  expect(html).toContain(
    '<li value="8">Page on how fast the budget is burning, with a long window and a short one. <a',
  );
  expect(html.split("At work on Monday")[1]!.split("</ol>")[0]!.match(/<li>/g)).toHaveLength(3);
  expect(html).toMatch(/href="\/practice\/rehearse-[\w-]+\/" rel="next"/);
});

it("leaves out a rule and a task if an edition changed their sections", () => {
  const changedSections = ["alerting-on-the-burn-rate", "restore-a-backup"];
  const parts = book.parts.map((part) => ({
    ...part,
    chapters: part.chapters.map((chapter) => ({ ...chapter, changedSections })),
  }));
  const html = renderTakeaways({ ...book, parts });
  expect(html.match(/<li value=/g)).toHaveLength(19);
  expect(html).not.toMatch(/budget is burning|Restore a backup/);
});

it.each([
  [{ text: "Never" }, /course\.yaml:\d+: No line of the summary/],
  [{ sections: ["gone"] }, /course\.yaml:\d+: .* has no heading "gone"/],
])("reports a rule that no longer matches its lesson: %j", (change, message) => {
  const plan = book.course.shortBook!;
  const shortBook = { ...plan, rules: [{ ...plan.rules[0]!, ...change }] };
  expect(() => renderTakeaways({ ...book, course: { ...book.course, shortBook } })).toThrow(message);
});

it("doesn't ask a missed question again in two lessons in a row", () => {
  expect(lessons[2]!.ifMissed).toContain(lessons[0]!.questions[0]);
  expect(lessons[1]!.ifMissed).toEqual([]);
});
