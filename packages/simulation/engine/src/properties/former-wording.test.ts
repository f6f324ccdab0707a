import { expect, it } from "vitest";
import { deviationWording, handlerErrorWording } from "../shrink/former-wordings.ts";
import { toFormerWording } from "./former-wording.ts";

const fill = (template: string): string => template.replaceAll(/\{(\w+)\}/g, "<$1 $& (.*)>");

it.each([deviationWording, handlerErrorWording].map((wording) => ({ wording })))(
  "restores every template's former text, whatever its values contain",
  ({ wording }) => {
    for (const [current, former] of wording) expect(toFormerWording(fill(current), wording)).toBe(fill(former));
  },
);

it("leaves other messages alone", () => {
  expect(toFormerWording("n1 and n3 disagree.", deviationWording)).toBe("n1 and n3 disagree.");
});

it("converts the labels inside a message", () => {
  const wording = [...deviationWording, ["“vote (term {term})”", "“yes, term {term}”"]] as const;
  expect(toFormerWording("n1 sends n2 “vote (term 2)” instead of “vote (term 3)”.", wording)).toBe(
    "n1 tells n2 “yes, term 2”; the protocol says “yes, term 3”.",
  );
});
