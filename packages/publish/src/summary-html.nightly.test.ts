import { readSiteBook } from "@fieldbook/site/static";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { renderSummaryHtml } from "./summary-html.ts";

const writeDecision = (id: string): string => `:::decision[Do we fund ${id}?]{id=${id} by=CTO}
It would have helped.

\`\`\`yaml
answers: { say: Fund it. }
rows: { price: Price }
options:
  - { id: fund, name: Fund it, accepts: A bill., cells: { price: { say: A week } } }
  - { id: wait, name: Wait, accepts: An outage., cells: { price: { say: Nothing } } }
\`\`\`

This leaves out testing.
:::
`;

const brief = `:::brief[Can we restore the ledger?]
Yes, within a day.

- The fix costs: A day each quarter.
- Ask: When did we last try?
- A good answer: A date.
- [ ] ledger-restored: We restored it. Evidence: the date.
:::
`;

it("puts an edition's decisions first, wherever it wrote them, and includes its briefs", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-summary-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, "pages", "operate"), { recursive: true });
  const files = {
    "edition.yaml":
      "title: Ours\nowner: Platform\nbase: fieldbook\npages:\n  - { add: operate/ours, why: We differ. }\n",
    "pages/standby.md": `# Standby\n\n${writeDecision("standby")}`,
    "pages/operate/ours.md": `# Our chapter\n\n${writeDecision("failover")}`,
    "pages/ledger.md": `# Ledger\n\n${brief}`,
  };
  for (const [file, text] of Object.entries(files)) writeFileSync(join(dir, file), text);
  const book = await readSiteBook(dir);
  expect(book.edition?.warnings).toEqual([]);
  const html = renderSummaryHtml(book).split("<body>")[1]!;
  const headings = [...html.matchAll(/<h2>(.*?)<\/h2>/g)].map(([, text]) => text);
  expect(headings.slice(0, 2)).toEqual(["Do we fund standby?", "Do we fund failover?"]);
  expect(html).toMatch(/Do we fund failover\?.*Numbers come from the handbook’s simulations/s);
  expect(html).toMatch(/<h2>Our pages<\/h2><section class="entry"><h3>Ledger<\/h3>.*Yes, within a day\./s);
  expect(html.split("Do we fund standby?")).toHaveLength(2);
}, 120_000);
