import { formatFormerId, triageAnswerId } from "@fieldbook/content/browser";
import { expect, it, onTestFinished, vi } from "vitest";
import { readSection } from "./look-up.ts";
import { searchDocs } from "./search-docs.ts";

const createDocs = (pages: Record<string, string>) => ({ title: "Ours", pages: new Map(Object.entries(pages)) });

const passage = (text: string): string =>
  `**Edition passage:** Ours: added here. A reason.\n\n${text}\n\n**End of edition passage.**`;

const edition = createDocs({
  "load/retries": [
    "# Retries",
    "## Backoff\n\nAdd jitter.",
    `## Budgets\n\n<!-- Edited: Acme -->\n\nAllow 10%.\n\n${passage("We allow 5%.")}`,
    `### How many?\n\n<!-- Answer: yes -->\n<!-- Edited: Acme -->\n\n${passage("One.\n\n#### Why\n\n<!-- Edited: Acme -->\n\nLoad.")}`,
  ].join("\n\n"),
  "load/caches": "# Caches\n\n## Expiry\n\nSet a TTL.",
  "pages/expiry": "# Expiry\n\n<!-- Company: Acme -->\n\nAn hour.",
});

it("lists the overrides of a result's chapter in the company's words, even if they don't match", () => {
  const { json, text } = searchDocs(edition, "jitter");
  expect(json.results).toMatchObject([
    { id: "load/retries#backoff" },
    { id: "load/retries#budgets", company: "Acme", excerpt: "We allow 5%." },
    { id: "load/retries#how-many", company: "Acme", excerpt: "One." },
  ]);
  expect(text).toContain("Changed by Acme in these chapters:\n\n[Acme] Budgets");
});

it("lists a matching override once", () => {
  expect(searchDocs(edition, "allow").json.results.map(({ excerpt }) => excerpt)).toEqual(["We allow 5%.", "One."]);
});

it("labels the two groups, and leaves out another chapter's overrides", () => {
  expect(searchDocs(edition, "expiry").text.match(/^.*:$|(?<=^ {2})\w+\/.*/gm)).toEqual([
    "From Acme:",
    "pages/expiry",
    "From the handbook:",
    "load/caches#expiry",
  ]);
});

it.each([
  ["load/retries#backoff", ["We allow 5%.", "One."]],
  ["load/retries#how-many", ["We allow 5%."]],
  ["load/retries", []],
  ["load/caches#expiry", []],
])("prints the overrides in the rest of the chapter below %s", (id, changes) => {
  expect(readSection(edition, id).match(/(?<=Changed by Acme in this chapter:.*\n).*/g) ?? []).toEqual(changes);
});

it.each([
  ["has its own triage table", "call-us", "Emergencies", ["a/b#call-us", "answers#emergencies"]],
  ["hides the triage table", "in-production", "Emergencies", ["answers#emergencies"]],
  ["hides every emergency", "in-production", "Caches", []],
])("offers what's left of the emergencies when an edition %s", (_, anchor, group, ids) => {
  const docs = createDocs({
    answers: `# Answers\n\n## ${group}\n`,
    "a/b": `# B\n\n## In production\n\n### Call us\n\n<!-- Answer: yes -->\n\nBy phone.\n${formatFormerId(triageAnswerId, anchor)}`,
  });
  for (const query of ["xylophone", "phone for tomato plants"]) {
    const { json, text } = searchDocs(docs, query);
    expect(json.emergencies?.map(({ id }) => id)).toEqual(ids);
    expect(text.match(/(?<=^ {4}).*/gm) ?? []).toEqual(ids);
    expect(text.includes("start here")).toBe(ids.length > 0);
  }
});

it("shows a note that an edition added further down in a matching answer", () => {
  const answer = `### How many?\n\n<!-- Answer: yes -->\n<!-- Edited: Acme -->\n\nTwo retries.\n\n${passage("None for payments.")}`;
  const { results } = searchDocs(createDocs({ "a/b": `# B\n\n${answer}` }), "retries").json;
  expect(results).toMatchObject([{ company: "Acme", excerpt: "Two retries. … None for payments." }]);
});

it("quotes five overrides, starting with any that match, and says where the rest are", () => {
  const rules = "1234567"
    .split("")
    .map((id) => `## Rule ${id}\n\n<!-- Edited: Acme -->\n\n${passage(id === "7" ? "No jitter." : "Ask us.")}`);
  const docs = createDocs({
    "a/b": ["# B", "## Backoff\n\nAdd jitter.", ...rules].join("\n\n"),
    ...Object.fromEntries([1, 2, 3, 4].map((id) => [`pages/${id}`, "# Jitter\n\n<!-- Company: Acme -->\n\nOurs."])),
  });
  const { json, text } = searchDocs(docs, "jitter");
  expect(json.results.filter(({ related }) => related).map(({ id }) => id.at(-1))).toEqual(["7", "1", "2", "3", "4"]);
  expect(json).toMatchObject({ moreRelated: ["a/b#rule-5", "a/b#rule-6"] });
  for (const output of [text, readSection(docs, "a/b#backoff")]) {
    expect(output.match(/a\/b#rule/g)).toHaveLength(5);
    expect(output).toContain("For the rest of the changes by Acme, read a/b.");
  }
});

const emergency = (heading: string, text: string): string =>
  `### ${heading}\n\n<!-- Answer: emergency -->\n\n${text}\n`;

const createEmergencyDocs = (triageAnchor: string) =>
  createDocs({
    "a/b": [
      "# B\n\n## In production\n",
      emergency("Paged", "Acknowledge any outage.\n\n#### Escalation\n\nPhone about storage."),
      emergency("Full disk", "Grow the volume in an outage.\n\n#### Cleanup\n\nRotate logs to free storage."),
      "### Sizing\n\n<!-- Answer: yes -->\n\nBuy headroom.\n",
      formatFormerId(triageAnswerId, triageAnchor),
    ].join("\n"),
  });

const triageLine = "Not sure what's wrong? Start with triage: a/b#paged";

it.each([
  ["an emergency", "volume", true],
  ["an emergency's subsection", "rotate", true],
  ["an everyday answer", "headroom", false],
  ["an emergency and the triage page", "outage", false],
  ["an emergency and part of the triage page", "storage", false],
])("decides whether to offer triage with %s", (_, query, isOffered) => {
  const { json, text } = searchDocs(createEmergencyDocs("paged"), query);
  expect(text.split("\n").includes(triageLine)).toBe(isOffered);
  expect(Object.keys(json)).toEqual(["results"]);
  // An edition that hides the triage page gets the same results.
  const hidden = searchDocs(createEmergencyDocs("in-production"), query);
  expect(hidden.json).toEqual(json);
  expect(hidden.text).not.toContain("triage");
});

it("offers triage once for a weak match, and with the suggestions for an unknown ID", () => {
  const docs = createEmergencyDocs("paged");
  expect(searchDocs(docs, "volume of tomato plants").text.match(/a\/b#paged/g)).toHaveLength(1);
  expect(() => readSection(docs, "answers/full-disk")).toThrow(triageLine);
});

it.each([
  ["zanzibarctl", false],
  ["zanzibarctl flush", false],
  ["`zanzibarctl flush --all`", false],
  ['"zanzibarctl flush"', false],
  ["zanzibarctl tomato plants", true],
])("only reports no close match for %s if no result has it exactly", (query, isWeak) => {
  const docs = createDocs({
    "a/b": "# B\n\n## Backoff\n\nAdd jitter.",
    "pages/gateway": "# Gateway\n\n<!-- Company: Acme -->\n\nDrain it.\n\n```sh\nzanzibarctl flush --all\n```\n",
  });
  const { json, text } = searchDocs(docs, query);
  expect(json.results[0]?.id).toBe("pages/gateway");
  expect([text.includes("No close match"), "weak" in json]).toEqual([isWeak, isWeak]);
});

it("doesn't report no close match when the exact match is the second result", () => {
  const createPage = (command: string): string => `# Tools\n\nDrain it.\n\n\`\`\`sh\n${command}\n\`\`\`\n`;
  const docs = createDocs({
    "a/reversed": createPage("flush zanzibarctl"),
    "a/exact": createPage("zanzibarctl flush --all --force --quiet"),
  });
  const { json, text } = searchDocs(docs, "zanzibarctl flush");
  expect(json.results.map(({ id }) => id)).toEqual(["a/reversed", "a/exact"]);
  expect(text).not.toContain("No close match");
});

it.each([
  ["2027-04-05T23:59:59Z", "Due by April 5."],
  ["2027-04-06T00:00:00Z", "Due by April 5 (overdue by 1 day)."],
  ["2027-04-15T12:00:00Z", "Due by April 5 (overdue by 10 days)."],
])("at %s, gives a runbook's test status as %j", (now, status) => {
  onTestFinished(() => void vi.useRealTimers());
  vi.setSystemTime(now);
  const notes = "**Test status:** Due by April 5.\n<!-- Test: Due by April 5. -->\n<!-- TestDue: 2027-04-05 -->";
  const docs = createDocs({ "pages/unlock": `# Unlock\n\n${notes}\n\n## Steps\n\nEnd the session.\n` });
  const { json, text } = searchDocs(docs, "session");
  expect(json.results).toMatchObject([{ testStatus: status }]);
  expect(text).toContain(status);
  for (const id of ["pages/unlock", "pages/unlock#steps"])
    expect(readSection(docs, id).match(/.*Due.*/g)).toEqual([`**Test status:** ${status}`]);
});
