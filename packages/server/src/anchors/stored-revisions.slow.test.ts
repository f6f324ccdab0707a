import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { restore } from "../data/backup.ts";
import { writeDump } from "../data/dump.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { openStore } from "../data/store.ts";
import { allMigrations, openFieldbookStore } from "../open-fieldbook-store.ts";
import { AnchorResolver } from "./anchor-resolver.ts";
import { getAnchorDatabase } from "./anchor-tables.ts";
import { buildPublishedText } from "./published-text.fixture.ts";
import { loadRevision } from "./stored-revisions.ts";

const toText = (word: string) => buildPublishedText({ "pages/a": `It says ${word}.`, "pages/b": "This one stays." });

describeEachStore((stores) => {
  it("stores each version of a page once, and deletes it with its last revision", async () => {
    const store = await stores.open();
    const db = getAnchorDatabase(store);
    for (const word of ["hunter2", "one", "two", "one", "three", "four"]) {
      vi.spyOn(store, "now").mockReturnValue(store.now() + 1_000);
      await new AnchorResolver(store, toText(word)).publish();
    }
    const pages = await db.selectFrom("anchor_page").select("chapter").execute();
    const words = pages.map(({ chapter }) => /(\w+)\."/.exec(chapter)![1]!);
    expect(words.toSorted()).toEqual(["four", "stays", "three", "two"]);
    expect(await loadRevision(db, toText("two").revision, toText("four").chapters)).toEqual(toText("two").chapters);
  });

  it("converts the revisions that held a copy of every page", async () => {
    const settings = await stores.newSettings();
    const old = await openStore(
      settings,
      allMigrations.filter(({ name }) => name < "1170"),
    );
    const texts = [toText("one"), toText("two")];
    const rows = texts.map(({ revision, chapters }) => ({
      id: revision,
      published_at: 1,
      chapters: JSON.stringify(chapters),
    }));
    await getAnchorDatabase(old).insertInto("anchor_revision").values(rows).execute();
    await old.close();
    const store = await openFieldbookStore(settings);
    onTestFinished(() => store.close());
    const db = getAnchorDatabase(store);
    for (const { revision, chapters } of texts) expect(await loadRevision(db, revision, [])).toEqual(chapters);
    expect(await db.selectFrom("anchor_page").select("hash").execute()).toHaveLength(3);
  });

  it("converts them in a dump too, whose rows no migration sees", async () => {
    const store = await stores.open();
    const [old, current] = [toText("one"), toText("two")];
    await new AnchorResolver(store, current).publish();
    const row = { id: old.revision, published_at: 1, chapters: JSON.stringify(old.chapters) };
    await getAnchorDatabase(store).insertInto("anchor_revision").values(row).execute();
    const settings = await stores.migratedSettings();
    const file = join(settings.dataDir, "old.dump");
    await writeDump(store, file);
    await restore(file, settings, openFieldbookStore);
    const restored = await openFieldbookStore(settings);
    onTestFinished(() => restored.close());
    for (const { revision, chapters } of [old, current])
      expect(await loadRevision(getAnchorDatabase(restored), revision, [])).toEqual(chapters);
  });
});
