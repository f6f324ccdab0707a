import { expect, it } from "vitest";
import { toExcerpt, toTitle } from "./excerpt.ts";

it("titles a thread with its first words", () => {
  expect(toExcerpt("Why is **this** so?\n\nMore.")).toBe("Why is this so?");
  expect(toExcerpt("\n---\n> - See [the paper](https://example.org) for `it`")).toBe("See the paper for it");
  expect(toExcerpt("![](x)\nSo it is")).toBeNull();
  expect(toExcerpt("!?\n…")).toBeNull();
  const long = toExcerpt("word ".repeat(40));
  expect(long).toBe(`${"word ".repeat(15)}word …`);
});

it.each([
  "Run pg_ctl -D $PG_DATA promote",
  "ten (not 5*2*1) minutes",
  "rm /tmp/*.lock ~/cache_*_old **/tmp/**",
  "Should max_connections be 2*replicas?",
  "-1 on ps | grep __main__",
  "#12 broke handlers[0](event), and 2**8 isn't 2**9",
])("keeps every character of %j in a title", (text) => {
  for (const body of [text, `\`${text}\``, `> - ${text}`, `\`\`\`sh\n${text}\n\`\`\``])
    expect(toTitle(body)).toBe(text);
  expect(toTitle(`\`\`\`suggestion\n${text}\n\`\`\``)).toBe(`Suggested edit: ${text}`);
});

it("reads no Markdown in code or in a suggestion", () => {
  expect(toTitle("`**a** [b](c)` and **the `d_e`**")).toBe("**a** [b](c) and the d_e");
  expect(toTitle("```\n# rm `which a`\n```")).toBe("# rm `which a`");
  expect(toTitle("```suggestion\n**a** `b`\n```")).toBe("Suggested edit: **a** `b`");
});
