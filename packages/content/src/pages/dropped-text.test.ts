import { expect, it } from "vitest";
import { findDroppedText } from "./dropped-text.ts";

const findDropped = (options: string) => [
  ...findDroppedText(`\`\`\`sh ${options}\nls\n\`\`\``, [{ text: "ls\n", line: 1, isProse: false }]),
];

it.each(["illustration", "manual", "may-fail", "id=list may-fail"])(
  "doesn't take a block's mark for lost text: %s",
  (options) => {
    expect(findDropped(options)).toEqual([]);
  },
);

it("reports other words after a code block's language", () => {
  expect(findDropped("manual only on Fridays")).toEqual([[1, "only on Fridays"]]);
});
