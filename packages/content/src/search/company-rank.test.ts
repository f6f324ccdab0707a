import { expect, it } from "vitest";
import { chooseFirstHit, groupHits } from "./company-rank.ts";
import { findExcerpt, listSearchEntries, SectionSearch } from "./index.ts";

const filler = "filler ".repeat(60);

const answer = (heading: string, text: string, notes = ""): string =>
  `# Chapter\n\n### ${heading}\n\n<!-- Answer: yes -->\n${notes}\n${text}\n\n${filler}\n`;

const ours = (title: string, text: string, notes = ""): string =>
  `# ${title}\n\n<!-- Company: Acme -->\n${notes}\n${text}\n`;

const handbook = {
  ...Object.fromEntries(Array.from({ length: 30 }, (_, id) => [`other/${id}`, `# Other\n\n${filler}\n`])),
  "a/failover": answer("The primary database is down. Should I fail over?", "A failover loses writes."),
  "a/pools": answer("What size should a connection pool be?", "Five.", "<!-- Error: sorry, too many clients -->\n"),
  "a/deadlocks": answer("Why does the database have deadlocks?", "Lock in order."),
  "a/words": answer("Retry a queue, or drain it?", "Drain the retry queue. It has IDs, a max, and a conn in C, 3.2.1."),
};

const search = (query: string, pages: Record<string, string>) =>
  SectionSearch.fromEntries(listSearchEntries(new Map(Object.entries({ ...handbook, ...pages })))).search(query);

const company = {
  "pages/ledger": ours("Fail over the ledger database", "Use this when the primary is down."),
  "pages/bouncer": ours("Connection pools", "## Rule\n\nEight.", "<!-- Error: too many clients -->\n"),
  "pages/zebra-stuck": ours("Nightly job", "Once, it had deadlocks in the database."),
  "pages/old": ours("Database deadlocks policy", "**Written by:** Acme · Status: Superseded\n\nIgnore them."),
};

it.each([
  ["Fail over the ledger database", "pages/ledger"],
  ["primary database is down", "pages/ledger"],
  ["database failover", "pages/ledger"],
  ["connection pool size", "pages/bouncer"],
  ["FATAL: sorry, too many clients", "pages/bouncer"],
  ["ZebraStuck", "pages/zebra-stuck"],
])("puts the company's page first for %j", (query, id) => {
  expect(search(query, company)[0]).toMatchObject({ entry: { id, company: "Acme" } });
});

it("keeps the handbook's answer ahead of a passing mention and a superseded page", () => {
  const ids = search("database deadlocks", company).map(({ entry }) => entry.id);
  expect(ids[0]).toMatch(/^a\/deadlocks/);
  expect(ids).toEqual(expect.arrayContaining(["pages/zebra-stuck", "pages/old"]));
});

it("doesn't promote a superseded page for an error that it lists", () => {
  const old = ours("Pools", "**Written by:** Acme · Status: Superseded", "<!-- Error: too many clients -->\n");
  expect(search("FATAL: sorry, too many clients", { "pages/old": old })[0]!.entry.id).toMatch(/^a\/pools/);
});

it.each([
  ["is named for the query and comes close", { score: 9, inPageName: 1 }, "Acme"],
  ["is named for the query but is far behind", { score: 3, inPageName: 1 }, undefined],
  ["scores higher with every word", { score: 11, hasEveryWord: true }, "Acme"],
  ["scores higher but isn't a likely answer", { score: 11, hasEveryWord: true, fits: false }, undefined],
  ["scores higher on incidental words", { score: 11 }, undefined],
])("chooses the first group when the company's page %s", (_, facts, first) => {
  const entry = { id: "a/pools", title: "Pools", heading: "Pools", text: "" };
  const stock = {
    entry,
    terms: ["pool", "size"],
    score: 10,
    fits: true,
    isVerbatim: false,
    hasEveryWord: false,
    inPageName: 0,
  };
  const hits = [stock, { ...stock, ...facts, entry: { ...entry, company: "Acme" } }];
  expect(chooseFirstHit(hits.toSorted((a, b) => b.score - a.score))[0]!.entry.company).toBe(first);
});

it("doesn't let either group crowd out the other", () => {
  const listGroups = (query: string, pages: Record<string, string>) =>
    groupHits(search(query, pages), 2).map((group) => group.map(({ entry }) => entry.company ?? "stock").join(" "));
  const many = Object.fromEntries(Array.from({ length: 50 }, (_, id) => [`pages/${id}`, ours("Database", "Ours.")]));
  expect(listGroups("database", many)).toEqual(["Acme Acme Acme", "stock stock"]);
  expect(listGroups("filler", { "pages/a": ours("Notes", "Some filler.") })).toEqual(["stock stock", "Acme"]);
});

it.each([
  ["Fastly is down", "pages/b", "Use this if fastly is down.", "pages/b"],
  ["Fastly isn't down?", "pages/b", "Check that Fastly isn’t down.", "pages/b"],
  ["Fastly (is) down", "pages/b", "It prints Fastly (is) down.", "pages/b"],
  ["Fastly is down", "pages/b", "See where Fastly is. Down here.", "pages/a"],
  ["Fastly is down", "pages/b", "Fastly is downstream, further down.", "pages/a"],
  ["Fastly is down", "docs/b", "For example, Fastly is down.", "pages/a"],
  ["Fastly down", "pages/b", "That slows Fastly down.", "pages/a"],
])("tries %j as a phrase when %s says %j", (query, page, text, first) => {
  const pages = {
    "pages/a": ours("Fastly keys", "Scroll down in Fastly."),
    [page]: ours("Backup CDN", `${text} ${filler}`),
  };
  const ids = search(query, pages).map(({ entry }) => entry.id);
  expect(ids[0]).toBe(first);
  expect(ids).toEqual(expect.arrayContaining(Object.keys(pages)));
});

it("puts an override ahead of the lessons on its subject", () => {
  const find = (notes: string) =>
    search("http timeout", {
      "b/lesson": "# Lesson\n\n## HTTP timeouts\n\nThey expire.\n",
      "b/default": answer("Which timeout should I give an HTTP call?", "Two seconds.", notes),
    })[0]!.entry.title;
  expect([find(""), find("<!-- Edited: Acme -->\n")]).toEqual(["Lesson", "Chapter"]);
});

it.each([
  ...["retry-queue-drain", "max_conn", "retry.queue", "1.2.3", "IT", "IDS", "C++", "C#", "--from", "to-do", "A/B"].map(
    (name) => [name, name],
  ),
  ["retry_queue_drain", "bin/retry-queue-drain.sh"],
  ["who", "WHO"],
  ["where is IT", "IT"],
  ["SLA", "S.L.A."],
  ["api", "KubeAPIDown"],
  ["vpn", "ＶＰＮ"],
  ["ＶＰＮ", "VPNに接続"],
  ["strasse", "Straße"],
  ["lodz", "Łódź"],
  ["hote", "l'hôte"],
  ["notfallplan", "Not\u00ADfall\u00ADplan"],
  ["organizatio", "organization"],
  ["データベース", "障害時はデータベースを再起動"],
  ["ﾃﾞｰﾀﾍﾞｰｽ", "障害時はデータベースを再起動"],
  ['"数据库"', "请检查数据库连接"],
  ["库", "请检查数据库连接"],
  ["서버", "서버를"],
  ["ข้อมูล", "ฐานข้อมูลล่ม"],
])("finds %j in %j", (query, text) => {
  const [hit] = search(query, { "pages/notes": ours("Notes", `First. Second. See ${text} today.`) });
  expect([hit?.entry.id, hit?.lacksPhrase]).toEqual(["pages/notes", undefined]);
  expect(
    findExcerpt(hit!)
      .map((part) => part.text)
      .join(""),
  ).toContain(text);
});

it("ranks alert names by their words, and lists each page once", () => {
  const hits = search("node not ready", {
    "pages/a": ours("Operator NotReady", "## OperatorNotReady"),
    "pages/b": ours("Kube Node Not Ready", "## KubeNodeNotReady"),
    ...Object.fromEntries(Array.from({ length: 9 }, (_, id) => [`nodes/${id}`, `# Other\n\nA node. ${filler}\n`])),
  });
  expect(hits.slice(0, 2).map(({ entry }) => entry.title)).toEqual(["Kube Node Not Ready", "Operator NotReady"]);
});

it("indexes a wrapped paragraph, a callout, and a list item as one line each", () => {
  const page = ours("Etcd", "Wait 1\nminute.\n\n> **Note**\n>\n> It's made\n> up.\n\n- Stop\n  it.\n- Start it.");
  const [entry] = listSearchEntries(new Map([["pages/etcd", page]]));
  expect(entry!.text).toBe("Wait 1 minute.\nNote: It's made up.\nStop it.\nStart it.");
});

it("keeps the handbook's answer ahead of a page that's marked as an example", () => {
  const example = ours("Our database deadlocks", "**Written by:** Acme · Status: example\n\nMade up.");
  expect(search("database deadlocks", { "pages/example": example })[0]!.entry.id).toMatch(/^a\/deadlocks/);
});

it("lists a section whose heading only starts like its page's title", () => {
  expect(search("zebra", { "pages/a": ours("What's broken", "Zebra.\n\n## What's the fix\n\nZebra.") })).toHaveLength(
    2,
  );
});

it.each([
  ["is about it", ours("Sorry, too many clients", "Restart the pooler."), /^pages\/ours/],
  ["only shares a word", ours("Sales", "We visit clients."), /^a\/pools/],
])("ranks a pasted error's answer against a company's page that %s", (_, page, first) => {
  expect(search("sorry, too many clients", { "pages/ours": page })[0]!.entry.id).toMatch(first);
});
