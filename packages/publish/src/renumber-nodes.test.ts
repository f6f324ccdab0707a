import { expect, it } from "vitest";
import { renumberNodes } from "./renumber-nodes.ts";

it("numbers the elements in order of appearance, and keeps their index sorted", () => {
  const printed = `9 0 obj <</ID (node00000057)>>
10 0 obj <</ID (node00000003) /Headers [(node00000057)]>>
<</Limits [(node00000003) (node00000057)]
/Names [(node00000003) 10 0 R (node00000057) 9 0 R]>>`;
  expect(renumberNodes(printed)).toBe(`9 0 obj <</ID (node00000000)>>
10 0 obj <</ID (node00000001) /Headers [(node00000000)]>>
<</Limits [(node00000000) (node00000001)]
/Names [(node00000000) 9 0 R (node00000001) 10 0 R]>>`);
});
