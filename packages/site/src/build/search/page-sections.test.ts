import { expect, it } from "vitest";
import { createSearchInMemory } from "./in-memory-search.fixture.ts";
import { splitHtml } from "./page-sections.ts";

const others = splitHtml(
  "lab/raft",
  `<nav>Menu</nav><main><h1 id="_top">Raft lab</h1><p>Elect a <em>leader</em>.</p><button>Run</button>
<h2 id="terms">Terms</h2><p>1 &lt; 2</p><p data-search-ignore>A spoiler</p><p>Done.</p></main>`,
);

it("splits a page's main text at its headings", () => {
  expect(others).toEqual([
    { id: "lab/raft", title: "Raft lab", heading: "Raft lab", text: "Elect a leader." },
    { id: "lab/raft#terms", title: "Raft lab", heading: "Terms", text: "1 < 2\nDone." },
  ]);
});

it("lists the handbook's sections first, unless the query names a topic or a page", () => {
  const search = createSearchInMemory({
    handbook: [{ id: "a/b#c", title: "Consensus", heading: "Elections", text: "Raft has one leader." }],
    others,
    keywords: [{ typed: ["leader"], title: "Leader", url: "/glossary/#leader", description: "" }],
  });
  expect(search("who is the leader").results.map(({ url }) => url)).toEqual([
    "/a/b/#c",
    "/glossary/#leader",
    "/lab/raft/",
  ]);
  expect(search("leader").results[0]?.url).toBe("/glossary/#leader");
  expect(search("raft lab").results[0]?.url).toBe("/lab/raft/");
  expect(search("").results).toEqual([]);
  expect(["raft leader", "leader of an orchestra section"].map((query) => search(query).isWeak)).toEqual([false, true]);
});

const answer = {
  id: "a/b#c",
  title: "Raft",
  heading: "What now?",
  text: "Wait.",
  lead: "Wait.",
  warning: "Warning: No.",
  errors: ["no leader"],
};

it("puts a pasted error's answer ahead of a topic, and links to the answer's page", () => {
  const search = createSearchInMemory({
    handbook: [answer],
    others,
    keywords: [{ typed: ["no leader"], title: "Raft", url: "/a/b/", description: "" }],
    answerUrls: { "a/b#c": "/answers/c/" },
  });
  expect(search("no leader").results.slice(0, 2)).toMatchObject([
    { title: "What now?", page: "Raft", url: "/answers/c/", warning: "Warning: No.", error: "no leader" },
    { url: "/a/b/" },
  ]);
});

it("puts a company's page ahead of a topic, with the company's name", () => {
  const search = createSearchInMemory({
    handbook: [answer, { id: "pages/raft", title: "Raft", heading: "Raft", text: "Ask us.", company: "Acme" }],
    others,
    keywords: [{ typed: ["raft"], title: "Raft", url: "/a/b/", description: "" }],
  });
  expect(search("raft").results.slice(0, 2)).toMatchObject([
    { url: "/pages/raft/", company: "Acme", group: "company" },
    { url: "/a/b/", group: "handbook" },
  ]);
});

it("only falls back to a phrase's words if no kind of page has it", () => {
  const search = createSearchInMemory({ handbook: [answer], others, keywords: [] });
  expect(search('"elect a leader"')).toMatchObject({ results: [{ url: "/lab/raft/" }], lacksPhrase: false });
  expect(search('"leader elect"')).toMatchObject({
    results: [{ url: "/a/b/#c" }, { url: "/lab/raft/" }],
    lacksPhrase: true,
  });
});

it("shows an override with the sections and topics of its chapter only", () => {
  const search = createSearchInMemory({
    handbook: [
      { ...answer, errors: [], company: "Acme", isOverride: true, change: "Wait." },
      { id: "a/b#d", title: "Raft", heading: "Quorum", text: "Most nodes." },
      { id: "a/bc#d", title: "Paxos", heading: "Votes", text: "A quorum." },
    ],
    others,
    keywords: [{ typed: ["quorum"], title: "Raft", url: "/a/b/", description: "" }],
    answerUrls: { "a/b#c": "/answers/c/" },
  });
  const overrides = [{ title: "What now?", url: "/answers/c/", company: "Acme" }];
  expect(search("quorum").results).toMatchObject([
    { url: "/a/b/", overrides },
    { url: "/a/b/#d", overrides },
    { url: "/a/bc/#d", overrides: [] },
  ]);
});

it.each([
  ["handbook", "company", "Quorum", "Notes"],
  ["company", "handbook", "Notes", "Quorum"],
])("starts with the %s group, and still lists the rest of the %s results", (first, second, stock, own) => {
  const createPages = (dir: string, title: string) =>
    Array.from({ length: 12 }, (_, id) => ({ id: `${dir}/${id}`, title, heading: title, text: "A quorum." }));
  const search = createSearchInMemory({
    handbook: [...createPages("a", stock), ...createPages("pages", own).map((page) => ({ ...page, company: "Acme" }))],
    others: [],
    keywords: [],
  });
  const { results } = search("quorum");
  expect(results.slice(0, 7).map(({ group }) => group)).toEqual([first, first, first, second, second, second, "more"]);
  expect(results.filter(({ company }) => company === "Acme")).toHaveLength(12);
  expect(results.filter(({ company }) => company === undefined)).toHaveLength(10);
});

it("keeps a named topic ahead of a company's weak match", () => {
  const search = createSearchInMemory({
    handbook: [{ id: "pages/lunch", title: "Lunch", heading: "Lunch", text: "Split the bill.", company: "Acme" }],
    others: [],
    keywords: [{ typed: ["split brain"], title: "Fencing", url: "/a/b/", description: "" }],
  });
  expect(search("split brain").results.map(({ url }) => url)).toEqual(["/a/b/", "/pages/lunch/"]);
});

it("offers the emergencies when nothing matches", () => {
  const emergencies = [{ title: "Emergencies", url: "/answers/#emergencies" }];
  const search = createSearchInMemory({ handbook: [answer], others, keywords: [], emergencies });
  expect(search("xylophone")).toMatchObject({ results: [], isWeak: true, emergencies });
});

it("offers triage with an emergency, unless it's a result or an edition hides it", () => {
  const index = {
    handbook: [
      { id: "a/b#paged", title: "B", heading: "Paged", text: "Acknowledge any outage.", isEmergency: true },
      { id: "a/b#disk", title: "B", heading: "Full", text: "Grow the volume in an outage.", isEmergency: true },
      { id: "a/b#sizing", title: "B", heading: "Sizing", text: "Buy headroom." },
    ] as const,
    others,
    keywords: [{ typed: ["enospc"], title: "Full", url: "/answers/disk/#cleanup", description: "" }],
    answerUrls: { "a/b#paged": "/answers/paged/", "a/b#disk": "/answers/disk/" },
  };
  const search = createSearchInMemory({ ...index, triageUrl: "/answers/paged/" });
  const isOffered = (query: string): boolean => search(query).triageUrl === "/answers/paged/";
  expect(["volume", "enospc", "outage", "headroom"].filter(isOffered)).toEqual(["volume", "enospc"]);
  expect(createSearchInMemory(index)("volume")).toEqual({ ...search("volume"), triageUrl: undefined });
});

it("doesn't call a name in a code block a weak match", () => {
  const gateway = { id: "pages/gateway", title: "Gateway", heading: "Gateway", text: "Drain it.", code: "zanzibarctl" };
  const search = createSearchInMemory({ handbook: [answer, gateway], others, keywords: [] });
  expect(search("zanzibarctl")).toMatchObject({ results: [{ url: "/pages/gateway/" }], isWeak: false });
});

it("shows who an emergency is for, and none of its instructions", () => {
  const advice = { text: "Grow the volume.", lead: "Grow the volume.", warning: "Warning: Keep the WAL." };
  const search = createSearchInMemory({
    handbook: [
      { id: "a/b#disk", title: "B", heading: "Full", ...advice },
      { id: "a/b#slots", title: "B", heading: "Slots", text: "Drop the slot on that volume." },
      { id: "a/b#ours", title: "B", heading: "Ours", ...advice },
      { id: "a/c#sizing", title: "C", heading: "Sizing", ...advice },
    ],
    others: [],
    keywords: [{ typed: ["volume"], title: "Cleanup", url: "/answers/disk/#cleanup", description: "Delete the logs." }],
    answerUrls: { "a/b#disk": "/answers/disk/", "a/b#slots": "/answers/disk/#slots", "a/b#ours": "/answers/ours/" },
    emergencyPreviews: {
      "/answers/disk/": { title: "Full", audience: "Use this when it's full." },
      "/answers/ours/": { title: "Ours" },
    },
  });
  const shown = search("volume").results.map(({ title, page, excerpt, warning }) => [
    title,
    [page, excerpt.map(({ text }) => text).join(""), warning],
  ]);
  expect(Object.fromEntries(shown)).toEqual({
    Full: ["B", "Use this when it's full.", undefined],
    Slots: ["Full", "Use this when it's full.", undefined],
    Cleanup: ["Full", "Use this when it's full.", undefined],
    Ours: ["B", "", undefined],
    Sizing: ["C", advice.lead, advice.warning],
  });
});

it("says that a runbook's test is overdue, whether its text or a keyword matches", () => {
  const search = createSearchInMemory({
    handbook: [{ ...answer, testStatus: "Due by 2020.", testDue: "2020-01-01" }],
    others: [],
    keywords: [{ typed: ["quorum"], title: "Quorum", url: "/a/b/#c", description: "" }],
  });
  for (const query of ["wait", "quorum"])
    expect(search(query).results[0]?.testStatus).toMatch(/^Due by 2020 \(overdue by \d+ days\)\.$/);
});
