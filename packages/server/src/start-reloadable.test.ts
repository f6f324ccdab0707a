import { Hono } from "hono";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { SiteFiles } from "./site-files.ts";
import type { SiteFile } from "./site-files.ts";
import { startReloadable } from "./start-reloadable.ts";

function createSites() {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-reload-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [folder, previous] = [join(dir, "site"), join(dir, "previous")];
  const write = (name: string): void => {
    mkdirSync(folder);
    writeFileSync(join(folder, `${name}.txt`), name);
  };
  write("old");
  return { folder, previous, swap: () => (renameSync(folder, previous), write("new")) };
}

it("serves the previous site during a reload, and keeps writes from overlapping it", async () => {
  const { folder, previous, swap } = createSites();
  const events: string[] = [];
  const [slowWrite, slowReopen] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const createSite = (version: string) => ({
    folder,
    discussion: new Hono().post("/write", async (context) => {
      events.push(`request ${version}`);
      await slowWrite.promise;
      events.push(`response ${version}`);
      return context.text(version);
    }),
  });
  const reopenSite = async () => {
    events.push("reopen");
    await slowReopen.promise;
    return createSite("new");
  };
  const started = await startReloadable({ folder, port: 0 }, async (listen) => {
    const server = await listen(createSite("old"));
    return { server, stop: () => server.close(), publishing: { reopenSite, reportBuild: async () => {} } };
  });
  onTestFinished(() => started.stop());
  const request = async (path: string, method = "GET") => (await fetch(started.server.url + path, { method })).text();
  const before = request("write", "POST");
  await vi.waitUntil(() => events.length > 0, 30_000);
  swap();
  const [reloaded, during] = [started.reload(previous), request("write", "POST")];
  for (const step of [slowWrite, slowReopen]) {
    expect(await request("old.txt")).toBe("old");
    step.resolve();
  }
  expect(await Promise.all([before, during, reloaded])).toEqual(["old", "new", undefined]);
  expect(events).toEqual(["request old", "response old", "reopen", "request new", "response new"]);
  expect([await request("new.txt"), await request("old.txt")]).toEqual(["new", "Page not found.\n"]);
});

it("finishes reading a file whose site is replaced", async () => {
  const { folder, swap } = createSites();
  const files = new SiteFiles(folder);
  const reading = files.read((files.find("/old.txt") as { file: SiteFile }).file, "identity");
  swap();
  expect(Buffer.from((await reading).content).toString()).toBe("old");
});

it("reports a site that can't be opened", async () => {
  const options = { folder: "no-site", port: 0 };
  const publishing = {
    reopenSite: () => Promise.reject(new Error("The database is down.")),
    reportBuild: async () => {},
  };
  const started = await startReloadable(options, async (listen) => {
    const server = await listen(options);
    return { server, stop: () => server.close(), publishing };
  });
  onTestFinished(() => started.stop());
  await expect(started.reload("no-site")).rejects.toThrow("The database is down.");
});
