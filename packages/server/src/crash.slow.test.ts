import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { afterAll, describe, expect, it } from "vitest";
import { describeEachStore } from "./data/each-store.fixture.ts";
import { makeTinySite, postJson, readPosts, startServerProcess } from "./testing/server-process.ts";

/** Set FIELDBOOK_KILLS=100 for the full test. */
const kills = Number(process.env["FIELDBOOK_KILLS"] ?? 3);
const writers = 4;

const site = makeTinySite();
afterAll(() => site.remove());

/** Posts until the server stops responding, and records acknowledged posts in `acknowledged`. */
async function keepPosting(posts: string, acknowledged: Map<string, string>, name: string): Promise<unknown> {
  const write = async (writer: number): Promise<never> => {
    for (let index = 0; ; index += 1) {
      const body = `${name}/${writer}/${index}`;
      acknowledged.set(await postJson(posts, { body }), body);
    }
  };
  return Promise.allSettled(Array.from({ length: writers }, (_, writer) => write(writer)));
}

const findLostPosts = (acknowledged: ReadonlyMap<string, string>, stored: ReadonlyMap<string, string>) =>
  [...acknowledged].filter(([id, body]) => stored.get(id) !== body);

describe("a server killed during writes", () => {
  describeEachStore(({ newSettings }) => {
    it(
      `loses no acknowledged posts across ${kills} kills and is healthy after each restart`,
      async () => {
        const settings = await newSettings();
        const acknowledged = new Map<string, string>();
        let thread = "";
        for (let kill = 0; kill <= kills; kill += 1) {
          const { child, api } = await startServerProcess(settings, site.dir);
          if (thread === "") thread = await postJson(`${api}/threads`, { kind: "question", body: "Why?" });
          expect(findLostPosts(acknowledged, await readPosts(api, thread))).toEqual([]);
          const exited = once(child, "exit");
          const before = acknowledged.size;
          const writing = keepPosting(`${api}/threads/${thread}/posts`, acknowledged, String(kill));
          while (acknowledged.size === before) await wait(5);
          await wait((kill * 37) % 100);
          child.kill("SIGKILL");
          await exited;
          await writing;
        }
        expect(acknowledged.size).toBeGreaterThan(kills);
      },
      60_000 + kills * 20_000,
    );
  });
});

describe("a server stopped during writes", () => {
  describeEachStore(({ newSettings }) => {
    it("finishes in-flight requests and exits cleanly, with no lost or duplicate posts", async () => {
      const settings = await newSettings();
      const { child, api } = await startServerProcess(settings, site.dir);
      const thread = await postJson(`${api}/threads`, { kind: "question", body: "Why?" });
      const acknowledged = new Map<string, string>();
      const exited = once(child, "exit");
      const writing = keepPosting(`${api}/threads/${thread}/posts`, acknowledged, "stop");
      await wait(150);
      child.kill("SIGTERM");
      expect(await exited).toEqual([0, null]);
      await writing;

      const next = await startServerProcess(settings, site.dir);
      const stored = await readPosts(next.api, thread);
      next.child.kill();
      expect(acknowledged.size).toBeGreaterThan(0);
      expect(findLostPosts(acknowledged, stored)).toEqual([]);
      // Only the question and the acknowledged posts exist, so no request was cut off after its write.
      expect(stored.size).toBe(acknowledged.size + 1);
    }, 60_000);
  });
});

describe("two servers sharing a store", () => {
  describeEachStore(
    ({ newSettings }) => {
      it("start together on an empty database and see each other's writes", async () => {
        const settings = await newSettings();
        const servers = await Promise.all([0, 1].map(() => startServerProcess(settings, site.dir)));
        const [first, second] = servers as [(typeof servers)[0], (typeof servers)[0]];
        const thread = await postJson(`${first.api}/threads`, { kind: "question", body: "Who sees this?" });
        const posted = await Promise.all(
          Array.from({ length: 20 }, (_, index) =>
            postJson(`${servers[index % 2]!.api}/threads/${thread}/posts`, { body: `post ${index}` }),
          ),
        );
        const views = await Promise.all(servers.map(({ api }) => readPosts(api, thread)));
        expect([...views[0]!]).toEqual([...views[1]!]);
        expect([...views[0]!.keys()].filter((id) => posted.includes(id))).toHaveLength(20);

        first.child.kill("SIGKILL");
        await postJson(`${second.api}/threads/${thread}/posts`, { body: "after the other server died" });
        expect((await readPosts(second.api, thread)).size).toBe(22);
        second.child.kill();
      }, 60_000);
    },
    ["postgres"],
  );
});

/** A preloaded module that makes syncs fail after a given count. */
const buildFailingDiskModule = (syncs: number): string =>
  `data:text/javascript,${encodeURIComponent(`
    import { open } from "node:fs/promises";
    const file = await open(process.execPath);
    const methods = Object.getPrototypeOf(file);
    const { datasync } = methods;
    await file.close();
    let remaining = ${syncs};
    methods.datasync = async function () {
      if (remaining === 0) throw new Error("EIO: i/o error, fdatasync");
      remaining -= 1;
      return datasync.call(this);
    };
  `)}`;

describe("a server whose disk fails", () => {
  it("stops acknowledging writes and exits, so that the next process recovers from disk", async () => {
    const scratch = mkdtempSync(join(tmpdir(), "fieldbook-data-"));
    const settings = { dataDir: scratch };
    const { child, api } = await startServerProcess(settings, site.dir, ["--import", buildFailingDiskModule(20)]);
    const exited = once(child, "exit");
    const thread = await postJson(`${api}/threads`, { kind: "question", body: "Why?" });
    const acknowledged = new Map<string, string>();
    await keepPosting(`${api}/threads/${thread}/posts`, acknowledged, "disk");
    expect(await exited).toEqual([1, null]);

    const next = await startServerProcess(settings, site.dir);
    const stored = await readPosts(next.api, thread);
    next.child.kill();
    expect(acknowledged.size).toBeGreaterThan(0);
    expect(findLostPosts(acknowledged, stored)).toEqual([]);
    await once(next.child, "exit");
    rmSync(scratch, { recursive: true });
  }, 60_000);
});
