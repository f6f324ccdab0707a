import { bookDir } from "@fieldbook/book/dir";
import { listRecipes, listRetiredRecipes, listRunbooks } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { getStepNumber, listRehearsals } from "@fieldbook/content/rehearsals";
import { expect, it } from "vitest";
import { chapters, listSnippetTests } from "../../tools/book/snippets.ts";
import released from "../stored-data/ids/recipes.json" with { type: "json" };

const tests = listSnippetTests();
const retired = listRetiredRecipes(bookDir);

/** Lists the runbooks whose own blocks a rehearsal runs. */
const listRehearsedRunbooks = (chapter: Chapter) =>
  listRehearsals(bookDir, chapter).filter(({ hasWorkedSolution }) => !hasWorkedSolution);

it("every runbook has numbered steps, a check, an undo, and the test that it names", () => {
  const problems = chapters.flatMap((chapter) =>
    listRunbooks(chapter).flatMap(({ id, test, basisId, blocks }) => {
      const isRehearsed = listRehearsedRunbooks(chapter).some((rehearsal) => rehearsal.basisId === basisId);
      const hasLabel = (label: string): boolean => blocks.some(({ text }) => text.startsWith(label));
      const numbers = blocks.flatMap((block) => getStepNumber(block) ?? []);
      const hasBoldSteps = numbers.length > 0 && numbers.every((number, index) => number === index + 1);
      const hasList = blocks.some(
        (block) => block.kind === "list" && block.content.type === "list" && block.content.ordered === true,
      );
      const parts = {
        "an opening paragraph": blocks[0]?.kind === "paragraph",
        "numbered steps": isRehearsed ? hasBoldSteps && !hasList : hasList,
        "**Check:**": hasLabel("Check:"),
        "**Undo:**": hasLabel("Undo:"),
        "its test": test === undefined || tests.some((item) => item.chapter === chapter.id && item.name === test),
      };
      return Object.entries(parts).flatMap(([part, isThere]) => (isThere ? [] : `${chapter.id}#${id} lacks ${part}`));
    }),
  );
  expect(problems).toEqual([]);
});

it("every rehearsed runbook has one block for each step, and a stored result from its current steps", () => {
  const problems = chapters.flatMap((chapter) =>
    listRehearsedRunbooks(chapter).flatMap(({ name, basisId, steps, result }) => {
      const { blocks } = listRunbooks(chapter).find((runbook) => runbook.basisId === basisId)!;
      const order = blocks.flatMap((block) => {
        if (getStepNumber(block) !== undefined) return "lead";
        return steps.some(({ blockId }) => blockId === block.id) ? "block" : [];
      });
      return [
        ...(order.join() === steps.map(() => "lead,block").join() ? [] : [`${name}: give each step one sh block`]),
        ...(result?.outputs.length === steps.length ? [] : [`${name}: run npm run rehearse -- ${name} --write`]),
      ];
    }),
  );
  expect(problems).toEqual([]);
});

it("every released recipe is either shipped or retired", () => {
  const urls = [
    ...chapters.flatMap(listRecipes).map(({ url }) => url),
    ...retired.map(({ chapter, file }) => `/recipes/${chapter}/${file}`),
  ];
  expect(released.filter((name) => urls.filter((url) => url === `/recipes/${name}`).length !== 1)).toEqual([]);
});

it("every retired recipe points to a heading in its chapter", () => {
  const dangling = retired.filter(({ chapter, see }) => {
    const page = chapters.find(({ id }) => id === chapter);
    return page === undefined || !(page.formerIds.has(see) || page.blocks.some(({ id }) => id === see));
  });
  expect(dangling).toEqual([]);
});

it("every retired recipe that isn't a program keeps its settings, so that nothing that loads it breaks", () => {
  const configs = retired.filter(({ file }) => !/^[^.]+(?:\.(?:sh|py|m?js|sql))?$/u.test(file));
  expect(configs.filter(({ notice }) => !/^# .*^\w/msu.test(notice)).map(({ file }) => file)).toEqual([]);
});
