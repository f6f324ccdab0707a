import type { Claim } from "@fieldbook/lab";
import { expect, test } from "vitest";
import { catchContentError, editChapter, fixtureOptions } from "../small-book.fixture.ts";
import { parseChapter } from "./parse-chapter.ts";

const metric = (unit: string) => ({ label: "", unit, digits: 0 });
const experiment = { parameters: { servers: {} }, metrics: { sent: metric(""), lost: metric(""), wait: metric("s") } };
const twenty = { sources: [], experiment, expect: { kind: "agrees", metric: "lost" } } as unknown as Claim;

function readView(directive: string) {
  const claims = new Map([...fixtureOptions.claims, ["twenty", twenty]]);
  const { blocks } = parseChapter(editChapter('::claim{id="twenty"}', directive), { ...fixtureOptions, claims });
  return blocks.find((block) => block.kind === "claim")!.view;
}

test("reads a title with placeholders, parts, labels, and tones", () => {
  const attributes = 'as=bars show="lost/sent:bad:lost; sent-lost:ok:safe: {}" labels="One; {servers}" tones="bad ok"';
  expect(readView(`::claim[Waits {wait:unit}, not {control.wait:0}]{id="twenty" ${attributes}}`)).toEqual({
    title: "Waits {wait:unit}, not {control.wait:0}",
    form: "bars",
    parts: [
      { of: "lost", total: "sent", tone: "bad", words: "lost" },
      { of: "sent", minus: "lost", tone: "ok", words: "safe: {}" },
    ],
    labels: ["One", "{servers}"],
    tones: ["bad", "ok"],
  });
});

test.each([
  ['{id="twenty" show="lots:bad:lost"}', 'no result "lots"'],
  ['{id="twenty" show="violations:bad:failed"}', 'no result "violations"'],
  ['{id="twenty" show="lost:red:lost"}', 'Unknown tone "red"'],
  ['{id="twenty" show="lost/snet:bad:lost"}', 'The total "snet"'],
  ['{id="twenty" show="lost/0:bad:lost"}', 'The total "0"'],
  ['{id="twenty" axis="Lag (s)"}', "Only a time chart"],
  ['{id="twenty" as=bars pass=2min}', "positive number"],
  ['{id="twenty" as=bars pass=2}', "A pass line needs"],
  ['{id="twenty" show="lost"}', "METRIC:TONE:WORDS"],
  ['{id="twenty" labels="Only one"}', "needs two values"],
  ['[{control.severs}]{id="twenty"}', 'no result or parameter "severs"'],
  ['[{wait:duration}, {control.lost:duration}]{id="twenty"}', `"lost" isn't a duration`],
  ['{id="twenty" as=sentence}', "has no sentence"],
  ['{id="twenty" as=chart}', "has no chart"],
  ['{id="twenty" as=scene}', "has no scene"],
  ['{id="twenty" as=runs}', "about a property"],
  ['{id="twenty" as=bars show="lost:bad:lost; wait:retry:waiting"}', "different units"],
])("rejects ::claim%s", (rest, message) => {
  expect(catchContentError(() => readView(`::claim${rest}`)).message).toContain(message);
});
