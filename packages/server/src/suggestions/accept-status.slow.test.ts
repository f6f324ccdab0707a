import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { readThread } from "../threads/read-threads.ts";
import { updateThread } from "../threads/update-thread.ts";
import { editPost, reply } from "../threads/write-threads.ts";
import { ada, ben, file, gateway, setUp, toBody } from "./accept.fixture.ts";

const button = ">Accept<";

const rewrite = (from: string, to: string) => (dir: string) =>
  writeFileSync(join(dir, file), readFileSync(join(dir, file), "utf8").replace(from, to));

async function setUpWithHost(store: Store, branch: string) {
  const fixture = await setUp(store, { branch });
  const { served, locate, request, view, queue } = fixture;
  const git = (...args: string[]): string => served.git(["-C", locate("colleague"), ...args]);
  /** Fails on a conflict. */
  const squash = (name: string, message = "Squashed"): void => {
    git("pull", "--ff-only");
    git("merge", "--squash", `origin/${name}`);
    git("commit", "-m", message);
    git("push");
  };
  /** Presses the button that the thread has now. */
  const acceptAgain = async (threadId: string, post: string): Promise<void> => {
    const diff = /name="diff" value="(.*?)"/.exec(await view(threadId))![1]!;
    await request(ada, `/threads/${threadId}/accept`, { method: "POST", body: new URLSearchParams({ post, diff }) });
    await queue.run();
  };
  return { ...fixture, squash, acceptAgain };
}

describeEachStore(
  ({ open }) => {
    it.each([
      ["main", [], false],
      ["master", [], true],
      ["main", ["checkout", "--detach"], true],
      ["main", ["config", "branch.main.remote", "mirror"], true],
    ])("says whether %s needs merging after git %j", async (branch, args, needsMerging) => {
      const { served, suggest, view } = await setUp(await open(), { branch });
      if (args.length > 0) served.git(args);
      const { threadId, accept } = await suggest(0, "Wait 5 seconds.");
      expect(await accept()).toContain(needsMerging ? "needs merging" : "once the server pulls it");
      expect((await view(threadId)).includes("needs merging")).toBe(needsMerging);
    });

    it("offers Accept again after a force push, but not while it can't tell", async () => {
      const { served, remote, locate, log, suggest, view, queue } = await setUp(await open());
      const { threadId, accept } = await suggest(0, "Wait 5 seconds.");
      await accept();
      remote("update-ref", "refs/heads/main", "main^");
      const marker = locate("work/clone/same-clone");
      writeFileSync(marker, "");
      renameSync(locate("remote.git"), locate("moved.git"));
      await queue.run();
      // Git's message can differ each time, such as by how long it waited.
      served.git(["remote", "set-url", "origin", "../missing.git"]);
      await queue.run();
      served.git(["remote", "set-url", "origin", "../remote.git"]);
      expect(await view(threadId)).toContain("tell right now");
      expect(await view(threadId)).not.toContain(button);
      expect(log).toHaveLength(1);
      renameSync(locate("moved.git"), locate("remote.git"));
      await queue.run();
      expect(await view(threadId)).toContain(button);
      expect(existsSync(marker)).toBe(true);
      // A Git process that was killed leaves its lock, and only a new clone gets past that.
      writeFileSync(locate("work/clone/repository/.git/config.lock"), "");
      await accept();
      expect(remote("show", `main:${file}`)).toContain("Wait 5");
      expect(await view(threadId)).not.toContain(button);
    });

    it("stops fetching once a pushed edit's thread is resolved", async () => {
      const store = await open();
      const { locate, log, suggest, queue } = await setUp(store);
      const { threadId, accept } = await suggest(0, "Wait 5 seconds.");
      await accept();
      await updateThread(store, ada, threadId, (await readThread(store.db, threadId)).version, { state: "resolved" });
      renameSync(locate("remote.git"), locate("moved.git"));
      await queue.run();
      expect(log).toEqual([]);
    });

    it.each(["main", "edits/"])("replaces a post's earlier version on %s", async (prefix) => {
      const store = await open();
      const { remote, suggest, view, acceptAgain } = await setUpWithHost(store, prefix);
      const { threadId, postId, accept } = await suggest(0, "Wait 5 seconds.");
      await accept();
      await editPost(store, ben, postId, 1, `It's too short.\n\n${toBody("Wait 5 seconds.")}`);
      expect(await view(threadId)).not.toContain(button);
      await editPost(store, ben, postId, 2, toBody("Wait 9 seconds."));
      expect(await view(threadId)).not.toContain("has been pushed");
      await acceptAgain(threadId, postId);
      const branch = prefix === "main" ? prefix : prefix + postId;
      expect(remote("show", `${branch}:${file}`)).toBe(gateway.replace("3 s", "9 s").trim());
      expect(await view(threadId)).toContain("has been pushed");
    });

    it("replaces the lines that a post's earlier versions added", async () => {
      const store = await open();
      const { remote, suggest, acceptAgain } = await setUpWithHost(store, "main");
      const { threadId, postId, accept } = await suggest(2, "Check it.\nLog it.");
      await accept();
      for (const [index, step] of ["Record it.", "Report it."].entries()) {
        await editPost(store, ben, postId, index + 1, toBody(`Check it.\n${step}`));
        await acceptAgain(threadId, postId);
        expect(remote("show", `main:${file}`)).toBe(`${gateway}- ${step}`);
      }
    });

    it("doesn't undo a colleague's later change along with a post's earlier version", async () => {
      const store = await open();
      const { remote, pushAsColleague, suggest, acceptAgain } = await setUpWithHost(store, "main");
      const { threadId, postId, accept, readOutcome } = await suggest(0, "Wait 5 seconds.");
      await accept();
      pushAsColleague(rewrite("Check", "Verify"));
      await editPost(store, ben, postId, 1, toBody("Wait 9 seconds."));
      await acceptAgain(threadId, postId);
      expect(await readOutcome()).toContain("couldn't be applied");
      expect(remote("show", `main:${file}`)).toBe(gateway.replace("3 s", "5 s").replace("Check", "Verify").trim());
    });

    it("doesn't undo a squash commit that names the post, because it has other edits too", async () => {
      const store = await open();
      const { remote, squash, suggest, acceptAgain } = await setUpWithHost(store, "review");
      const { threadId, postId, accept, readOutcome } = await suggest(0, "Wait 5 seconds.");
      await accept();
      await (await suggest(2, "Verify it.")).accept();
      // GitHub's default message repeats those of the squashed commits.
      squash("review", remote("log", "--format=%B", "main..review"));
      const branches = remote("show-ref");
      await editPost(store, ben, postId, 1, toBody("Wait 9 seconds."));
      await acceptAgain(threadId, postId);
      expect(await readOutcome()).toContain("couldn't be applied");
      expect(remote("show-ref")).toBe(branches);
    });

    it.each(["merged", "squashed"])("only adds the edit to a team's own branch that was %s", async (outcome) => {
      const { remote, pushAsColleague, squash, suggest } = await setUpWithHost(await open(), "develop");
      remote("branch", "develop", "main");
      await (await suggest(0, "Wait 5 seconds.")).accept();
      if (outcome === "merged") remote("update-ref", "refs/heads/main", "develop");
      else squash("develop");
      pushAsColleague((dir) => writeFileSync(join(dir, "hotfix.txt"), "Only for production."));
      const published = remote("rev-parse", "main");
      const oldTip = remote("rev-parse", "develop");
      expect(await (await suggest(2, "Verify it.")).accept()).toContain("Accepted, and pushed");
      expect(remote("rev-parse", "main", "develop^@")).toBe(`${published}\n${oldTip}`);
      expect(remote("diff", "--name-only", oldTip, "develop")).toBe(file);
    });

    it("doesn't offer Accept once a colleague has changed the same passage, or the page has the addition", async () => {
      const store = await open();
      const { served, pushAsColleague, suggest, view, queue, start } = await setUp(store);
      const reworded = await suggest(0, "Wait 5 seconds.");
      const added = await suggest(2, "Check it.\nLog it.");
      await reworded.accept();
      await added.accept();
      await reply(store, ben, added.threadId, "Keep this open.");
      pushAsColleague(rewrite("5 seconds.", "5 seconds. Then go."));
      await queue.run();
      expect(await view(reworded.threadId)).toContain("has since changed in Git");
      served.git(["pull", "--ff-only", "origin", "main"]);
      expect(await (await start()).view(added.threadId)).toContain("is now on the page");
    });

    it.each(["kept", "deleted"])("shares a review branch that's %s after a squash merge", async (outcome) => {
      const { served, remote, pushAsColleague, squash, suggest, view, queue, start } = await setUpWithHost(
        await open(),
        "review",
      );
      const first = await suggest(2, "Check it.\nLog it.");
      await first.accept();
      await (await suggest(1, "zctl drain")).accept();
      const oldTip = remote("rev-parse", "review");
      pushAsColleague(rewrite("# Gateway", "# Proxy"));
      squash("review");
      if (outcome === "deleted") remote("branch", "-D", "review");
      await queue.run();
      expect(await view(first.threadId)).toMatch(/has been pushed to \S+main\S+ The page changes once the server/);
      pushAsColleague(rewrite("Log it.", "Log it all."));
      served.git(["pull", "--ff-only", "origin", "main"]);
      await queue.stop();
      expect(await (await (await start()).suggest(2, "Check it.\nLog it all.\nStop.")).accept()).toContain(
        "needs merging",
      );
      expect(remote("diff", "--numstat", "main...review")).toBe(`1\t0\t${file}`);
      expect(remote("rev-list", "review").includes(oldTip)).toBe(outcome === "kept");
      squash("review");
      expect(remote("show", `main:${file}`)).toMatch(/# Proxy[^]*- Check it\.\n- Log it all\.\n- Stop\.$/);
    });

    it("keeps a review branch's unmerged edits, and offers them again if it's deleted", async () => {
      const { remote, pushAsColleague, suggest, view, queue } = await setUp(await open(), { branch: "review" });
      const first = await suggest(0, "Wait 5 seconds.");
      await first.accept();
      pushAsColleague(rewrite("# Gateway", "# Proxy"));
      await (await suggest(2, "Verify it.")).accept();
      expect(remote("show", `review:${file}`)).toBe(gateway.replace("3 s", "5 s").replace("Check", "Verify").trim());
      expect(await (await suggest(0, "Go.")).accept()).toContain("different on `review`. Merge that branch");
      remote("branch", "-D", "review");
      await queue.run();
      expect(await view(first.threadId)).toContain(button);
    });
  },
  ["sqlite"],
);
