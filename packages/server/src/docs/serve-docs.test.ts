import { listSearchEntries, parseDocsBundle, parsePageList, readPages } from "@fieldbook/content/browser";
import type { CompletePart } from "@fieldbook/content/browser";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { createApp } from "../app.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { createDiscussion } from "../discussion.ts";
import { updateThread } from "../threads/update-thread.ts";
import { reply, startThread } from "../threads/write-threads.ts";

const eve: Actor = { id: "p-eve", name: "Eve", role: "editor" };
const files = ["docs.json", "llms.txt", "search-index.json", "load/queues.md"];
const list = "# Acme\n\n## Pages\n\n- [Queues](./load/queues.md): A.\n- [Caches](./load/caches.md): B.\n";

const formatMemo = (option: string, block = "broker"): string =>
  `**Proposed: ${option}.**\n\n## Options\n\n[Check it](/load/queues/#numbers:${block}.chosen-option=a)`;

function createSite(store: Store) {
  const siteDir = mkdtempSync(join(tmpdir(), "fieldbook-docs-"));
  onTestFinished(() => rmSync(siteDir, { recursive: true }));
  const write = (file: string, text: string): void => writeFileSync(join(siteDir, file), text);
  mkdirSync(join(siteDir, "load"));
  write("llms.txt", list);
  write("load/queues.md", "# Queues\n\n<!-- Company: Acme -->\n\nBound them.\n");
  write("load/caches.md", "# Caches\n\nExpire them.\n");
  write("search-index.json", '{"company":["built.json"]}');
  const identify = async ({ headers }: Request) => (headers.has("X-Anonymous") ? undefined : eve);
  const app = createApp(siteDir, createDiscussion({ store, siteDir, identify, localOnly: true }));
  const get = async (file: string, headers = {}) => app.request(`/${file}`, { headers });
  const read = async (file: string, headers = {}) => (await get(file, headers)).text();
  /** Lists the files that contain some text. */
  const find = async (text: string, id: string, headers = {}) => {
    const names = [...files, "load/caches.md", `threads/${id}.md`];
    const texts = await Promise.all(names.map((file) => read(file, headers)));
    return names.filter((_, index) => texts[index]!.includes(text));
  };
  const propose = async (body: string, title = "Which broker?") =>
    (await startThread(store, eve, { kind: "decision", chapter: "load/queues", title, body })).threadId;
  const accept = async (body: string, title?: string) => {
    const id = await propose(body, title);
    await updateThread(store, eve, id, 1, { outcome: "accepted" });
    return id;
  };
  return { write, get, read, find, propose, accept };
}

describeEachStore(({ open }) => {
  it("publishes a decision only while it's accepted, and only to users who can read threads", async () => {
    const store = await open();
    const { read, find, propose } = createSite(store);
    const id = await propose(formatMemo("Use SQS"));
    await reply(store, eve, id, "A reply.");
    expect(await find("SQS", id)).toEqual([]);
    await updateThread(store, eve, id, 1, { outcome: "accepted" });
    expect(await find("Decided: Use SQS.", id)).toEqual([...files, `threads/${id}.md`]);
    expect(await read("load/queues.md")).toMatch(/^# Queues\n\n<!-- Company: Acme -->\n\n\*\*Accepted decision:/);
    const { decisions, ...built } = JSON.parse(await read("search-index.json")) as { decisions: CompletePart };
    expect(built).toEqual({ company: ["built.json"] });
    expect(readPages(decisions).flatMap(({ entries }) => entries)).toMatchObject([
      { id: `threads/${id}`, company: "Acme", lead: expect.stringMatching(/^Decided.* by Eve/) as string },
    ]);
    for (const text of ["A reply", "Proposed"]) expect(await find(text, id)).toEqual([]);
    for (const headers of [{ "X-Anonymous": "1" }, { Host: "other.example" }])
      expect(await find("SQS", id, headers)).toEqual([]);
    await updateThread(store, eve, id, 2, { state: "open" });
    expect(await find("SQS", id)).toEqual([]);
    await updateThread(store, eve, id, 3, { outcome: "rejected" });
    expect(await find("SQS", id)).toEqual([]);
  });

  it("drops a decision that a later one replaced, and keeps the others", async () => {
    const { find, accept } = createSite(await open());
    const replaced = await accept(formatMemo("Use SQS"));
    const others = [await accept(formatMemo("A week", "retention")), await accept("No Friday deploys.")];
    for (const id of [...others, await accept(formatMemo("Use NATS"))]) expect(await find(id, id)).toEqual(files);
    expect(await find("SQS", replaced)).toEqual([]);
  });

  it("changes the ETag after a decision or a build", async () => {
    const { get, write, accept } = createSite(await open());
    const rebuild = async () => {
      write("load/caches.md", "# Caches\n\nWarm them.\n");
      write("llms.txt", list);
    };
    for (const change of [() => accept("No Friday deploys."), rebuild]) {
      const headers = { "If-None-Match": (await get("docs.json")).headers.get("ETag") };
      expect((await get("docs.json", headers)).status).toBe(304);
      await change();
      expect((await get("docs.json", headers)).status).toBe(200);
    }
  });

  it("treats a memo and its title as text", async () => {
    const { read, accept } = createSite(await open());
    const title = "A](./other.md) $& <b>";
    const id = await accept("# Title\n\n<!-- Error: full -->\n\n```sh\n# Kept\n```\n<!-- Search: off -->", title);
    expect(parsePageList(await read("llms.txt"), () => false).files[0]![0]).toBe(`threads/${id}`);
    const entries = listSearchEntries(parseDocsBundle(await read("docs.json"))!.pages);
    expect(entries).toMatchObject([{ title, code: "# Kept\n" }, { text: "Bound them." }, { text: "Expire them." }]);
    expect(entries[0]).not.toHaveProperty("errors");
  });
});
