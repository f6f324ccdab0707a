import { expect, it } from "vitest";
import { renderRollUpRow } from "../../features/decision/decision-view.ts";
import { applyEdit, formatFragment, mergeEntries, parseFragment, readRecord } from "../../features/decision/entries.ts";
import { omitKeys } from "../../features/decision/entry-keys.ts";
import type { Entries } from "../../features/decision/entry-keys.ts";
import { pinSignatures } from "../../features/decision/signed-numbers.ts";
import { formatMemo } from "../../features/decision/memo.ts";
import { book } from "../data/site-book.fixture.ts";
import { listDecisions } from "./leaders-section.ts";
import releasedPrices from "./testdata/released-prices.json" with { type: "json" };

const chapters = book.parts.flatMap((part) => part.chapters);
const decision = listDecisions(chapters, book).find(({ id }) => id === "what-saved-means")!;
const today = "2027-03-01";
const [cost, name] = ["what-saved-means.databaseCost", "what-saved-means.decided-by"];
const chosen = { [cost]: "3000", hourLow: "100000", "what-saved-means.chosen-option": "two-of-three" };

const edit = (entries: Entries, key: string, value: string): Entries => applyEdit(entries, key, value, today, decision);
const getStatus = (entries: Entries): string => readRecord(decision, entries, today).status;
const signed = edit(chosen, name, "Ann");
const withoutNumbers = { ...chosen, [name]: "Ann", "what-saved-means.decided-on": "2027-01-01" };

it.each([
  ["with its numbers", signed],
  ["without its numbers", pinSignatures(withoutNumbers)],
])("a signature stored %s lapses when its numbers change, until they change back", (_, entries) => {
  const tenfold = edit(entries, cost, "30000");
  expect([entries, tenfold, edit(tenfold, cost, "$3,000")].map(getStatus)).toEqual(["Decided", "Proposed", "Decided"]);
  expect(getStatus(edit(entries, "hourLow", "5"))).toBe("Proposed");
  expect(getStatus(mergeEntries(entries, { [cost]: "30000" }))).toBe("Proposed");
  expect(getStatus(edit(entries, "another-decision.cost", "5"))).toBe("Decided");
  expect(getStatus(edit(entries, "what-saved-means.the-reason", "Audit"))).toBe("Decided");
  expect(getStatus(edit(tenfold, name, "Ann"))).toBe("Decided");
});

it("keeps a signature on an ambiguous number if the reader confirms the reading that was signed", () => {
  const entries = edit({ ...chosen, [cost]: "3" }, name, "Ann");
  const numbers = "what-saved-means.signed-numbers";
  const stored = { ...entries, [cost]: "3.000", [numbers]: entries[numbers]!.replace("Cost=3&", "Cost=3.000&") };
  expect(stored[numbers]).toContain("3.000");
  expect(["3", "3,000"].map((text) => getStatus(edit(stored, cost, text)))).toEqual(["Decided", "Proposed"]);
});

it("keeps a lapsed signature out of the memo, and explains it in the roll-up", () => {
  const tenfold = edit(signed, cost, "30000");
  const memo = formatMemo(decision, tenfold, { today, link: "", checked: new Set() });
  expect(memo).toContain("status: proposed");
  expect(memo).not.toContain("Ann");
  expect(renderRollUpRow(decision, tenfold, today)).toMatch(
    /Ann signed on 2027-03-01\. Signed price: \$36,000.*\$360,000/s,
  );
});

it("lapses when a new version of the handbook changes the price", () => {
  const price = [{ say: "{databaseCost:dollars} a day", needs: [] }];
  const options = decision.options.map((option) => ({ ...option, cells: { ...option.cells, price } }));
  expect(readRecord({ ...decision, options }, signed, today).status).toBe("Proposed");
});

it("travels in a link, with its numbers", () => {
  const linked = parseFragment([decision], formatFragment([decision], signed))!;
  expect([linked, { ...linked, [cost]: "30000" }].map(getStatus)).toEqual(["Decided", "Proposed"]);
});

it("ties a link's signature to the link's numbers if it has no others", () => {
  const linked = parseFragment([decision], formatFragment([decision], withoutNumbers))!;
  expect([linked, { ...linked, [cost]: "30000" }].map(getStatus)).toEqual(["Decided", "Proposed"]);
});

it("is unverified in a browser without the signed numbers, whatever the reader enters there", () => {
  const synced = omitKeys(edit(signed, cost, "30000"), [cost, "hourLow", "what-saved-means.signed-numbers"]);
  for (const entries of [synced, { ...synced, ...chosen }, { ...synced, [cost]: "30000" }]) {
    expect(renderRollUpRow(decision, entries, today)).toMatch(/Ann signed.*aren’t in this browser.*>Unverified</s);
    expect(formatMemo(decision, entries, { today, link: "", checked: new Set() })).toContain("status: proposed");
    expect(getStatus(edit(entries, name, "Ann"))).toBe("Decided");
  }
});

it("doesn't check a pinned signature against the numbers of another one", () => {
  const [ann, bo] = [withoutNumbers, { ...withoutNumbers, [name]: "Bo" }].map((entries) => pinSignatures(entries));
  expect(getStatus({ ...ann, ...omitKeys(bo!, ["what-saved-means.signed-numbers"]) })).toBe("Unverified");
});

it("covers the price if the name comes before the choice", () => {
  expect(getStatus(edit(edit({ [cost]: "3000" }, name, "Ann"), "what-saved-means.chosen-option", "two-of-three"))).toBe(
    "Decided",
  );
});

it.each(releasedPrices)("keeps every signature that 0.5.0 made for $numbers", ({ numbers, prices }) => {
  const decisions = listDecisions(chapters, book);
  const inputs = numbers as Entries;
  for (const [key, price] of Object.entries(prices)) {
    const [id = "", option = ""] = key.split(".");
    const entries = {
      ...inputs,
      [`${id}.chosen-option`]: option,
      [`${id}.decided-by`]: "Ann",
      [`${id}.signature-id`]: "1",
      [`${id}.signed-numbers`]: new URLSearchParams({
        ...inputs,
        "signature-id": "1",
        "signed-price": price,
      }).toString(),
    };
    expect(
      readRecord(
        decisions.find((item) => item.id === id)!,
        entries,
        today,
      ).status,
      key,
    ).toBe("Decided");
  }
});

it("hides a signed choice while the decision doesn't apply, and leaves other decisions alone", () => {
  const skipped = edit(signed, "what-saved-means.applies-here", "no");
  expect(readRecord(decision, skipped, today)).toMatchObject({ status: "Skipped", option: undefined });
  expect(renderRollUpRow(decision, skipped, today)).toMatch(/^(?!.*Ann).*start by testing a restore/s);
  expect(getStatus(edit(skipped, "what-saved-means.applies-here", "yes"))).toBe("Decided");
  expect(getStatus(edit(signed, "blast-radius.applies-here", "no"))).toBe("Decided");
});
