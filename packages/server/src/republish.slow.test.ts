import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { Accounts } from "./accounts/accounts.ts";
import { createTestSettings } from "./accounts/team-settings.fixture.ts";
import { createUser } from "./accounts/users.fixture.ts";
import { describeEachStore } from "./data/each-store.fixture.ts";
import type { StoreSettings } from "./data/store.ts";
import { startSmtp } from "./mail/smtp.fixture.ts";
import { openFieldbookStore } from "./open-fieldbook-store.ts";
import { createLog } from "./operations/log.ts";
import { makeServiceDirs } from "./services/services.fixture.ts";
import { readSettings } from "./settings.ts";
import { startReloadable } from "./start-reloadable.ts";
import { start } from "./start.ts";

const publicUrl = "http://127.0.0.1:4321";
const teamSettings = createTestSettings(publicUrl);
const email = "ada@example.org";
const eventually = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 100 });

/** Serves a team with an owner, email, and services. */
async function serveTeam(storeSettings: StoreSettings) {
  const smtp = await startSmtp();
  const { dir: readinessDir, site: folder, root } = makeServiceDirs();
  onTestFinished(() => smtp.stop());
  onTestFinished(() => rmSync(root, { recursive: true }));
  const store = await openFieldbookStore(storeSettings);
  const { cookie } = await createUser(new Accounts(store, teamSettings), "Ada");
  await store.close();
  const mail = { url: smtp.url, from: "fieldbook@example.org" };
  const settings = { ...readSettings({}), ...storeSettings, publicUrl, mail, readinessDir };
  const logged: string[] = [];
  const log = createLog("off", (line) => void logged.push(line));
  const options = { folder, port: 0 };
  const started = await startReloadable(options, (listen) => start(options, settings, teamSettings, log, listen));
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= started.stop());
  onTestFinished(stop);
  const post = async (path: string, body: string | URLSearchParams, headers = {}) => {
    const init = { method: "POST", body, headers: { Origin: publicUrl, ...headers }, redirect: "manual" } as const;
    return (await fetch(started.server.url + path, init)).status;
  };
  const question = JSON.stringify({ kind: "question", chapter: "", body: "Why?" });
  return {
    smtp,
    logged,
    folder,
    readinessDir,
    stop,
    publish: () => started.reload(folder),
    signIn: () => post("sign-in/", new URLSearchParams({ email, password: "correct horse battery" })),
    requestReset: () => post("forgotten-password/", new URLSearchParams({ email })),
    ask: () => post("api/v1/threads", question, { Cookie: cookie, "Content-Type": "application/json" }),
  };
}

describeEachStore(
  ({ migratedSettings }) => {
    it("still accepts writes if the new site's text is invalid", async () => {
      const { folder, publish, signIn, ask } = await serveTeam(await migratedSettings());
      writeFileSync(join(folder, "published/text.json"), "{");
      await expect(publish()).rejects.toThrow("text.json is invalid");
      expect([await signIn(), await ask()]).toEqual([303, 201]);
    });

    it("still accepts writes if the services' file is missing", async () => {
      const { readinessDir, publish, signIn, ask } = await serveTeam(await migratedSettings());
      rmSync(join(readinessDir, "fieldbook.yaml"));
      await expect(publish()).rejects.toThrow("FIELDBOOK_READINESS");
      expect([await signIn(), await ask()]).toEqual([303, 201]);
    });

    it("limits password resets across publishes", async () => {
      const { smtp, publish, requestReset, stop } = await serveTeam(await migratedSettings());
      for (let count = 0; count < 3; count += 1) await requestReset();
      await eventually(() => expect(smtp.emails).toHaveLength(3));
      await publish();
      expect(await requestReset()).toBe(200);
      await stop();
      expect(smtp.emails).toHaveLength(3);
    });

    it("retries a deferred password reset after a publish, under the company's new name", async () => {
      const { now } = Date;
      let skippedMs = 0;
      const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + skippedMs);
      onTestFinished(() => clock.mockRestore());
      const { smtp, logged, folder, publish, requestReset } = await serveTeam(await migratedSettings());
      smtp.fail("DATA", 451);
      await requestReset();
      await eventually(() => expect(logged.join()).toContain("451"));
      smtp.reject(false);
      mkdirSync(join(folder, "sources"), { recursive: true });
      writeFileSync(join(folder, "sources/index.html"), '<a class="site-logo" data-company="Acme">');
      await publish();
      skippedMs = 2 * 60_000;
      await eventually(() => expect(smtp.emails).toEqual([expect.stringContaining("Subject: [Acme]")]));
    });
  },
  ["sqlite"],
);
