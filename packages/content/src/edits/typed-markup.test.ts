import { expect, it } from "vitest";
import { isUnedited } from "../discussion.ts";
import { assemble, paths, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { applyEdit, draftSuggestion, planEdit } from "./plan-edit.ts";
import { findTargets } from "./suggest.fixture.ts";

useEdition();

const page = `# Gateway

Wait here.

Open the [dashboard](https://a.org) or run \`zctl ls\` now.

## Restart it

1. Drain it.
2. Stop it:

   \`\`\`sh
   zctl stop
   \`\`\`

| Service | Owner | Phone |
| --- | --- | --- |
| api | Payments | |
| db | | 555-0199 |
| cache |
| web | Storefront | 555-0100 |
| | Edge | 555-0111 |

| Queue | Note | Lead | Pager |
| - | - | - | - |
| jobs | | Ann | 7 |

<table><tr><td>Host</td><td>db1</td></tr></table>

~~~sh
zctl flush
~~~

[1]: https://b.org
`;

function edit(quote: string, suggestion: string, rejectsMarkup = true): string {
  writeEdition("", { "pages/gateway.md": page });
  const planned = planEdit(findTargets(assemble(), paths.book, quote)[0]!, suggestion, { rejectsMarkup });
  return applyEdit(planned.edit, page).get("pages/gateway.md")!;
}

it.each([
  ["Wait here.", "Wait [here](https://b.org).", "link's Markdown"],
  ["Wait here.", "Wait [here][1].", "link's Markdown"],
  ["Wait here.", "Wait at <https://b.org>.", "link's Markdown"],
  ["Wait here.", 'Wait <a href="https://b.org">here</a>.', "link's Markdown"],
  ["Open the dashboard", "Open the [dashboard](https://b.org)", "link's Markdown"],
  ["Wait here.", "Wait `here`.", "backticks"],
  ["Wait here.", "Wait here.\n```sh\nls", "backticks"],
  ["Wait here.", "Wait here.\n\n## Next", "heading"],
  ["Wait here.", "- Wait here.", "list marker"],
  ["Drain it.", "Drain it.\n2. Check it.", "list marker"],
  ["Drain it.", "1. Drain it all.", "list marker"],
])("only rejects changing %j to %j when it's asked to", (quote, suggestion, reason) => {
  expect(() => edit(quote, suggestion)).toThrow(reason);
  expect(edit(quote, suggestion, false)).not.toBe(page);
});

it.each([
  ["run zctl ls now.", "run `zctl ps` now.", "backticks"],
  ["cache", "cache\tPlatform\t", "empty cell"],
  ["db1", "db1\nPort\n5432", "add a row"],
  ["db 555-0199", "db\tRaj, 555-0199\t", "empty cell"],
  ["Edge 555-0111", "cdn\tEdge\t", "empty cell"],
  ["db 555-0199", "db\tRaj", "Keep every tab"],
  ["db 555-0199", "db Raj", "Keep every tab"],
  ["web Storefront 555-0100", "web\t555-0101", "Keep every tab"],
  ["api Payments\ndb 555-0199", "db\t555-0199\t", "two separate suggestions"],
  ["api Payments", "api\tPayments\t555-0101", "empty cell"],
  ["db 555-0199", "db\tData\t555-0199", "empty cell"],
  ["api Payments", "api\t\tPayments", "empty cell"],
  ["Edge 555-0111", "cdn\tEdge\t555-0111", "empty cell"],
  ["jobs Ann 7", "jobs\tAnn\t\t7", "empty cell"],
  ["web Storefront 555-0100", "web\tStorefront\t555-0100\tDaily", "add a cell"],
  ["web Storefront 555-0100", "web\tStorefront\t555-0100\ncdn\tEdge\t555-0102", "add a row"],
  ["web Storefront 555-0100", "web Storefront 555-0100\n| cdn | Edge | 555-0102 |", "add a row"],
])("says why %j can't become %j", (quote, suggestion, reason) => {
  expect(() => edit(quote, suggestion)).toThrow(reason);
});

it.each([
  ["Wait here.", "Wait a*b s, as in #123, at - 5 °C.", "Wait a*b s, as in #123, at - 5 °C."],
  ["Wait here.", "Wait here [1], then call handlers[0](event).", "\\[1], then call handlers\\[0](event)."],
  ["Wait here.", "#123 says to press ` at https://b.org.", "#123 says to press ` at https://b.org."],
  ["Wait here.", "Wait until - 5 °C.", "Wait until - 5 °C."],
  ["zctl ls", "zctl [a-z](x)", "`zctl [a-z](x)`"],
  ["Restart it", "1. Restart it", "## 1. Restart it"],
  ["Drain it.", "Drain it.\nCheck it.", "1. Check it."],
  ["zctl stop", "zctl stop `id`\n# [a](b)\n- x", "   zctl stop `id`\n   # [a](b)\n   - x"],
  ["zctl flush", "# Flush `it`.\n1. [a](b)", "# Flush `it`.\n1. [a](b)"],
  ["Wait here.", "Ask Ann <ann@example.org> for <host:port>.", "Ask Ann \\<ann@example.org> for \\<host:port>."],
  ["Wait here.", "Wait for a\n503. Then stop.", "Wait for a\n503. Then stop."],
  ["Payments", "Billing", "| api | Billing | |"],
  ["web Storefront 555-0100", "\tStorefront\t", "|  | Storefront |  |"],
  ["api Payments", "api\tPayments team\t", "| api | Payments team | |"],
  ["db 555-0199", "db v2\t\t+1 555-0199", "| db v2 | | +1 555-0199 |"],
  ["jobs Ann 7", "jobs\t\tAnn\t", "| jobs | | Ann |"],
  ["jobs Ann 7", "jobs\t\t\t7", "| jobs | |  | 7 |"],
  ["cache\nweb Storefront", "cache v2\t\t\nweb\tStorefront", "| cache v2 |\n| web"],
  ["555-0100\nEdge 555-0111", "555-0100\n\tEdge team\t555-0111", "| | Edge team | 555-0111 |"],
  ["api Payments\ndb 555-0199\ncache", "api\tPayments\t\ndb\t\t555-0199", "555-0199 |\n| web"],
  ["api Payments", "api v2\tBilling\t", "| api v2 | Billing | |"],
  ["web Storefront 555-0100", "-\tStorefront team\t555-0100", "| - | Storefront team |"],
  ["api Payments\ndb 555-0199", "db\t\t555-0199", "--- |\n| db | | 555-0199 |"],
])("changes %j to the plain text %j", (quote, suggestion, expected) => {
  expect(edit(quote, suggestion)).toContain(expected);
});

it.each([
  ["api Payments\ndb 555-0199\ncache", "api\tPayments\t\ndb\t\t555-0199\ncache\t\t"],
  ["Edge 555-0111", "\tEdge\t555-0111"],
  ["api", "api"],
])("gives each empty cell a tab in the draft of %j", (quote, expected) => {
  writeEdition("", { "pages/gateway.md": page });
  const draft = draftSuggestion(findTargets(assemble(), paths.book, quote)[0]!);
  expect([draft, isUnedited(quote, draft.trim())]).toEqual([expected, true]);
});
