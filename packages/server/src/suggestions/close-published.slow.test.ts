import { expect, it, vi } from "vitest";
import { readPublishedText } from "../anchors/published-text.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { deletePost } from "../threads/delete-content.ts";
import { readThread } from "../threads/read-threads.ts";
import { updateThread } from "../threads/update-thread.ts";
import { editPost, reply } from "../threads/write-threads.ts";
import { ada, ben, file, gateway, setUp, toBody } from "./accept.fixture.ts";
import { closePublishedSuggestions } from "./close-published.ts";

describeEachStore(
  ({ open }) => {
    it("leaves a decision open when its suggestion is published", async () => {
      const store = await open();
      const { served, suggest, start } = await setUp(store);
      const threads = [await suggest(0, "Wait 5 seconds.", "decision"), await suggest(0, "Wait 5 seconds.")];
      served.write(file, gateway.replace("3 s", "5 s"));
      await start();
      const readState = async ({ threadId }: { threadId: string }) => (await readThread(store.db, threadId)).state;
      expect(await Promise.all(threads.map(readState))).toEqual(["open", "resolved"]);
    });

    it("resolves a suggested deletion, which only the text around its quote can confirm", async () => {
      const store = await open();
      const text = "# Gateway\n\nDrain it.\n\nWait 3 seconds.\n\nCheck it. Then flush the cache.\n\nTell the team.\n";
      const { served, suggest, start } = await setUp(store, { text });
      const threads = [await suggest(2, "Check it."), await suggest(3, "Tell nobody.")];
      served.write(file, text.replace(" Then flush the cache.", ""));
      await start();
      const readState = async ({ threadId }: { threadId: string }) => (await readThread(store.db, threadId)).state;
      expect(await Promise.all(threads.map(readState))).toEqual(["resolved", "open"]);
    });

    it("leaves a thread open if someone reopened it, or its newest suggestion isn't published", async () => {
      const store = await open();
      const { served, suggest, start } = await setUp(store);
      const reopened = await suggest(0, "Wait 5 seconds.");
      await updateThread(store, ada, reopened.threadId, 1, { state: "resolved" });
      await updateThread(store, ben, reopened.threadId, 2, { state: "open" });
      const pending = await suggest(0, "Wait 5 seconds.");
      await reply(store, ben, pending.threadId, toBody("Wait 9 seconds."));
      const published = await suggest(0, "Wait 9 seconds.");
      await reply(store, ben, published.threadId, toBody("Wait 5 seconds."));
      served.write(file, gateway.replace("3 s", "5 s"));
      await start();
      const threads = await Promise.all(
        [reopened, pending, published].map(({ threadId }) => readThread(store.db, threadId)),
      );
      expect(threads.map(({ state }) => state)).toEqual(["open", "open", "resolved"]);
    });

    it("leaves a thread open if someone has replied since its suggestion, but Accept's result isn't a reply", async () => {
      const store = await open();
      const { served, suggest, start } = await setUp(store);
      const suggestChange = () => suggest(0, "Wait 5 seconds.");
      const objection = "Please keep this open until we revert it.";
      const accepted = await suggestChange();
      const result = await accepted.accept();
      const refused = await suggestChange();
      expect(await refused.accept()).toContain("couldn't be applied");
      const disputed = await suggestChange();
      await reply(store, ada, disputed.threadId, objection);
      const disputedThenAccepted = await suggestChange();
      await reply(store, ben, disputedThenAccepted.threadId, objection);
      await disputedThenAccepted.accept();
      const pasted = await suggestChange();
      await reply(store, ben, pasted.threadId, `${result} ${objection}`);
      const amended = await suggestChange();
      await editPost(store, ada, await reply(store, ada, amended.threadId, result), 1, `${result} ${objection}`);
      const withdrawn = await suggestChange();
      await deletePost(store, ben, await reply(store, ben, withdrawn.threadId, objection), 1);
      const suggestedAgain = await suggestChange();
      await reply(store, ada, suggestedAgain.threadId, objection);
      await reply(store, ben, suggestedAgain.threadId, toBody("Wait 5 seconds."));
      served.write(file, gateway.replace("3 s", "5 s"));
      await start();
      const readStates = (...threads: { threadId: string }[]) =>
        Promise.all(threads.map(async ({ threadId }) => (await readThread(store.db, threadId)).state));
      expect(await readStates(disputed, disputedThenAccepted, pasted, amended)).toEqual(Array(4).fill("open"));
      expect(await readStates(accepted, refused, withdrawn, suggestedAgain)).toEqual(Array(4).fill("resolved"));
    });

    it("resolves a reopened thread once a suggestion posted after the reopening is published", async () => {
      const store = await open();
      const { served, suggest, start } = await setUp(store);
      const { threadId } = await suggest(0, "Wait 9 seconds.");
      await updateThread(store, ada, threadId, 1, { state: "resolved" });
      await updateThread(store, ben, threadId, 2, { state: "open" });
      await reply({ ...store, now: () => store.now() + 1000 }, ben, threadId, toBody("Wait 5 seconds."));
      served.write(file, gateway.replace("3 s", "5 s"));
      await start();
      expect((await readThread(store.db, threadId)).state).toBe("resolved");
    });

    it("doesn't resolve a thread that got a reply while it was being checked", async () => {
      const store = await open();
      const { served, locate, suggest, start } = await setUp(store);
      const { threadId } = await suggest(0, "Wait 5 seconds.");
      // This reply keeps the thread open while the page is published.
      const earlier = await reply(store, ben, threadId, "Not yet.");
      served.write(file, gateway.replace("3 s", "5 s"));
      await start();
      await deletePost(store, ben, earlier, 1);
      const transaction = store.db.transaction();
      const execute = transaction.execute.bind(transaction);
      vi.spyOn(store.db, "transaction").mockReturnValueOnce(transaction);
      vi.spyOn(transaction, "execute").mockImplementationOnce(async (resolveThread) => {
        await reply(store, ben, threadId, "Wait.");
        return execute(resolveThread);
      });
      const closing = closePublishedSuggestions(store, readPublishedText(locate("site"))!);
      await expect(closing).rejects.toMatchObject({ problem: "changed" });
      expect((await readThread(store.db, threadId)).state).toBe("open");
    });

    it.each([
      ["correction", "unless someone has replied"],
      ["decision", "stays open until an editor resolves it"],
    ] as const)("says when a %s with a pushed suggestion closes", async (kind, note) => {
      const { suggest, view } = await setUp(await open());
      const { threadId, accept } = await suggest(0, "Wait 5 seconds.", kind);
      await accept();
      expect(await view(threadId)).toContain(note);
    });
  },
  ["sqlite"],
);
