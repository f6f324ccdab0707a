import { once } from "node:events";
import { chmodSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { Actor } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { deletePost } from "../threads/delete-content.ts";
import { readPosts, readThread } from "../threads/read-threads.ts";
import { updateThread } from "../threads/update-thread.ts";
import { editPost } from "../threads/write-threads.ts";
import { ada, ben, chapter, file, gateway, setUp, toBody } from "./accept.fixture.ts";

const rewrite = (from: string, to: string) => (dir: string) =>
  writeFileSync(join(dir, file), readFileSync(join(dir, file), "utf8").replace(from, to));

describeEachStore(({ open }) => {
  it("pushes the diff that it showed, with credit, and closes the thread once that's published", async () => {
    const store = await open();
    const { served, remote, view, suggest, start } = await setUp(store);
    const [command, bystander] = [
      await suggest(1, "zctl drain\nzctl flush --zone a"),
      await suggest(0, "Wait 5 seconds."),
    ];
    const { threadId } = command;
    expect(await view(threadId)).toContain(
      "  zctl drain\n</span><del>- zctl flush --all\n</del><ins>+ zctl flush --zone a\n",
    );
    const head = served.git(["rev-parse", "HEAD"]);
    expect(await command.accept()).toContain(`pushed to \`main\` as \`${remote("rev-parse", "--short=10", "main")}\``);
    expect(remote("diff", "--numstat", head, "main")).toBe(`1\t1\t${file}`);
    expect(remote("log", "-1", "--format=%an, %cn, %P", "main")).toBe(`${ben.name}, Ada, ${head}`);
    expect([served.git(["rev-parse", "HEAD"]), served.git(["status", "--porcelain"])]).toEqual([head, ""]);
    expect(await view(threadId)).not.toContain(">Accept<");

    served.git(["pull", "--ff-only", "origin", "main"]);
    expect(await view(bystander.threadId)).toContain("hasn&#39;t been published yet");
    const restarted = await start();
    const readStates = () => Promise.all([command, bystander].map(async (item) => readThread(store.db, item.threadId)));
    expect(await readStates()).toMatchObject([{ state: "resolved" }, { state: "open" }]);
    expect(await restarted.view(threadId)).not.toMatch(/To apply it|Keep it here|Move it here|>Accept</);
    await updateThread(store, ada, threadId, (await readThread(store.db, threadId)).version, { state: "open" });
    await start();
    expect(await readStates()).toMatchObject([{ state: "open" }, { state: "open" }]);
  });
});

describeEachStore(
  ({ open }) => {
    it("only shows the source to a signed-in editor or owner, and only lets them accept", async () => {
      const { remote, view, suggest, queue } = await setUp(await open());
      const { threadId, press } = await suggest(0, "Wait 5 seconds.");
      const pageOwner: Actor = { id: "p-cy", name: "Cy", role: "contributor" };
      const tokens = (["read", "write", "manage"] as const).map((scope): Actor => ({ ...ada, role: "owner", scope }));
      for (const actor of [{ ...ben, role: "reader" } as const, ben, pageOwner, ...tokens]) {
        expect(await view(threadId, actor)).not.toMatch(/gateway\.md|>Accept</);
        expect(await press(actor)).toBe(403);
      }
      expect([await press(undefined), await press(ada, { acceptQueue: undefined })]).toEqual([401, 404]);
      expect(await view(threadId, ada, { acceptQueue: undefined })).toContain("To apply it, run");
      await queue.run();
      expect(remote("rev-list", "--count", "--all")).toBe("1");
      const ownerView = await view(threadId, { ...ada, role: "owner" });
      expect(ownerView).toMatch(/gateway\.md[^]*>Accept</);
      expect(ownerView).not.toContain("Private");
    });

    it("refuses if the suggestion was edited after its diff was shown, or its thread was resolved", async () => {
      const store = await open();
      const { suggest } = await setUp(store);
      const [edited, resolved] = [await suggest(1, "zctl drain"), await suggest(0, "Wait.")];
      await editPost(store, ben, edited.postId, 1, toBody("zctl wipe"));
      await updateThread(store, ada, resolved.threadId, 1, { state: "resolved" });
      expect([await edited.press(ada), await resolved.press(ada)]).toEqual([412, 412]);
    });

    it("applies two at once to a CRLF file that has moved, and refuses a third for the same text", async () => {
      const text = gateway.replaceAll("\n", "\r\n");
      const { served, remote, locate, pushAsColleague, suggest, queue } = await setUp(await open(), { text });
      const all = [
        await suggest(0, "Wait 5 seconds."),
        await suggest(2, "Check it.\nLog it."),
        await suggest(0, "Go."),
      ];
      pushAsColleague(rewrite("# Gateway", "# Gateway\r\n\r\nNew."));
      for (const { press } of [...all, ...all]) await press(ada);
      await queue.run();
      expect(await all[2]!.readOutcome()).toContain("couldn't be applied. The text has changed in Git");
      served.git(["-C", locate("colleague"), "pull"]);
      expect(readFileSync(join(locate("colleague"), file), "utf8")).toBe(
        `${text.replace("# Gateway", "# Gateway\r\n\r\nNew.").replace("3 s", "5 s")}- Log it.\r\n`,
      );
      expect(remote("rev-list", "--count", "main")).toBe("4");
    });

    it.each(["Page the database team.", "Restart the standby first."])(
      "doesn't offer a suggestion for a copy of its text, or for its replacement %j",
      async (replacement) => {
        const text = "# Gateway\n\n## East\n\nRestart the primary first.\n\n## West\n\nRestart the primary first.\n";
        const { served, suggest, start } = await setUp(await open(), { text });
        const { threadId } = await suggest(1, "Restart the replica first.");
        served.write(file, text.replace("Restart the primary first.", replacement));
        expect(await (await start()).view(threadId)).toContain("The text has changed since this thread was started.");
      },
    );

    it("offers a suggestion for a heading whose ID is the name of a built-in property", async () => {
      const { suggest, view } = await setUp(await open(), { text: "# Gateway\n\n## Constructor\n\nText.\n" });
      expect(await view((await suggest(0, "Constructors")).threadId)).toContain("+ ## Constructors");
    });

    it("starts over, and never forces, if someone pushes during the build", async () => {
      const { remote, pushAsColleague, hooks, suggest } = await setUp(await open());
      hooks.duringBuild = () => {
        hooks.duringBuild = () => {};
        pushAsColleague(rewrite("Check", "Verify"));
      };
      expect(await (await suggest(0, "Wait 5 seconds.")).accept()).toContain("Accepted, and pushed");
      expect(remote("show", `main:${file}`)).toBe(gateway.replace("3 s", "5 s").replace("Check", "Verify").trim());
    });

    it("logs why the remote rejected a push, and can be tried again", async () => {
      const { remote, locate, log, suggest } = await setUp(await open());
      const hook = join(locate("remote.git"), "hooks/pre-receive");
      mkdirSync(join(hook, ".."), { recursive: true });
      writeFileSync(hook, "#!/bin/sh\necho 'Protected: https://bot:secret@git.example.org'\nexit 1\n", { mode: 0o755 });
      const { accept } = await suggest(0, "Wait 5 seconds.");
      const outcome = await accept();
      expect(outcome).toContain("The push to `main` failed. The branch may be protected");
      expect(outcome).not.toMatch(/Protected:|remote\.git/);
      expect(log).toEqual([expect.stringContaining("Protected: https://***@git.example.org")]);
      expect(remote("rev-list", "--count", "main")).toBe("1");
      chmodSync(hook, 0o644);
      expect(await accept()).toContain("Accepted, and pushed");
    });

    it.each([
      ["doesn't build", (dir: string) => writeFileSync(join(dir, "handbook/edition.yaml"), "title: Ours\n")],
      ["doesn't build", rewrite("owner: Cy", "draft: true")],
      ["doesn't show the suggested text", rewrite("# Gateway\n", "# Gateway\n\n<!--\n")],
      [
        "isn't a regular UTF-8 file",
        (dir: string) => {
          symlinkSync("bystander.md", join(dir, `${file}.new`));
          renameSync(join(dir, `${file}.new`), join(dir, file));
        },
      ],
    ])("pushes nothing if the result %s", async (message, breakEdition) => {
      const { remote, pushAsColleague, suggest } = await setUp(await open());
      const { accept } = await suggest(0, "Wait 5 seconds.");
      pushAsColleague(breakEdition);
      expect(await accept()).toContain(message);
      expect(remote("rev-list", "--count", "main")).toBe("2");
    });

    it("finishes after a restart, and doesn't repeat a push that it had already made", async () => {
      const store = await open();
      const { remote, locate, hooks, suggest, queue, start } = await setUp(store, { branch: "edits/" });
      const { threadId, postId, press } = await suggest(2, "Check it.\nLog it.");
      const building = Promise.withResolvers<void>();
      hooks.duringBuild = async (signal) => {
        building.resolve();
        await once(signal, "abort");
      };
      await press(ada);
      await building.promise;
      await queue.stop();
      expect(remote("rev-list", "--count", "--all")).toBe("1");
      hooks.duringBuild = () => {};
      const pendingFile = join(locate("work"), "pending", postId);
      const pending = readFileSync(pendingFile);
      await (await start()).queue.run();
      // As if it had crashed after the push.
      writeFileSync(pendingFile, pending);
      await (await start()).queue.run();
      expect(["main", `edits/${postId}`].map((name) => remote("rev-list", "--count", name))).toEqual(["1", "2"]);
      const outcomes = (await readPosts(store.db, threadId)).slice(1).map(({ body }) => body);
      expect(outcomes).toEqual([expect.stringContaining("once that branch is merged")]);
    });

    it("drops a waiting edit whose editor has lost that role", async () => {
      const store = await open();
      const { remote, suggest } = await setUp(store);
      await getAccountDatabase(store).updateTable("user").set({ role: "contributor" }).execute();
      expect(await (await suggest(0, "Wait.")).accept()).toContain("no longer an editor");
      expect(remote("rev-list", "--count", "main")).toBe("1");
    });

    it("drops a waiting edit whose post has been deleted", async () => {
      const store = await open();
      const { remote, hooks, suggest, queue } = await setUp(store);
      const [first, withdrawn] = [await suggest(0, "Wait."), await suggest(2, "Log it.")];
      hooks.duringBuild = async () => {
        hooks.duringBuild = () => {};
        expect(await withdrawn.press(ada)).toBe(303);
        await deletePost(store, ben, withdrawn.postId, 1);
      };
      await first.accept();
      await queue.run();
      expect(await withdrawn.readOutcome()).toContain("Its post was deleted");
      expect(remote("rev-list", "--count", "main")).toBe("2");
    });

    it("doesn't replace a file named base with an override's snapshot", async () => {
      const { remote, pushAsColleague, suggest, queue } = await setUp(await open());
      const { threadId, postId, readOutcome } = await suggest(0, "Wait.");
      pushAsColleague((dir) => writeFileSync(join(dir, "handbook/base"), "Ours.\n"));
      const edit = { kind: "override", entry: { hide: "a/b#c" }, snapshot: { file: "base/0.txt", text: "" } } as const;
      queue.add({ edit, file: "edition.yaml", expected: { chapter, text: "" }, threadId, postId }, ada);
      await queue.run();
      expect(await readOutcome()).toContain("would also change handbook/base.");
      expect(remote("rev-list", "--count", "main")).toBe("2");
    });

    it("spells out a character that would reorder a command", async () => {
      const { suggest, view } = await setUp(await open());
      const { threadId } = await suggest(1, "zctl drain \u202Ella--");
      expect(await view(threadId)).toContain("+ zctl drain \\u{202e}lla--");
    });

    it("tells the form whether a suggestion can be applied", async () => {
      const { request, select } = await setUp(await open(), { text: "| A | B |\n| - | - |\n| c | d |\n" });
      const check = async (suggestion?: string, overrides = {}): Promise<unknown> => {
        const body = JSON.stringify({ chapter, selection: select(0), suggestion });
        const init = { method: "POST", headers: { "Content-Type": "application/json" }, body };
        return (await request(ben, "/api/v1/suggestion-check", init, overrides)).json();
      };
      expect(await check()).toEqual({ draft: "A\tB\nc\td", verdict: "unknown", problem: null });
      expect(await check("A\tB\nc e\td")).toMatchObject({ verdict: "applies" });
      expect(await check("A B\nc e d")).toMatchObject({
        verdict: "fails",
        problem: expect.stringContaining("cell") as string,
      });
      expect(await check(`A\tB\nc${" e".repeat(600)}\td`)).toMatchObject({
        problem: expect.stringContaining("more than 1000 characters") as string,
      });
      expect(await check("A B\nc e d", { planner: undefined })).toMatchObject({ verdict: "unknown" });
    });
  },
  ["sqlite"],
);
