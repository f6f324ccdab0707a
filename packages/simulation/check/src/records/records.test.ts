import { expect, it } from "vitest";
import { checkExample, recordsExamples } from "../testing/records-examples.ts";
import { recordsModels } from "./records-models.ts";

it.each(recordsExamples)("%s: checks %j", (...example) => {
  expect(checkExample(recordsModels, example)).toContain(example[2]);
});
