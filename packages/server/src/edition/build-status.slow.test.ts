import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Accounts } from "../accounts/accounts.ts";
import type { Role } from "../accounts/actor.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createUser, createUserPerRole } from "../accounts/users.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Mail } from "../mail/mail-server.ts";
import { setMailChoice } from "../mail/mail-tables.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { createLog } from "../operations/log.ts";
import { readSettings } from "../settings.ts";
import { start } from "../start.ts";
import { BuildStatus } from "./build-status.ts";
import { mailBuildNotices } from "./mail-build-notices.ts";

const publicUrl = "http://127.0.0.1:4321";
const teamSettings = createTestSettings(publicUrl);
const roles = ["editor", "contributor", "reader"] as const;
const failure = "edition.yaml:3: Unknown key <b>$`.";
const page = '<html lang="en"><head></head><body><header class="site-header"></header><main></main></body></html>';

describeEachStore(({ open, migratedSettings }) => {
  it("shows each role its menu, and a failed build only to owners and editors, until one succeeds", async () => {
    const settings = { ...readSettings({}), ...(await migratedSettings()), publicUrl, mail: undefined };
    const folder = join(settings.dataDir, "site");
    mkdirSync(join(folder, "sources"), { recursive: true });
    for (const file of ["index.html", "404.html", "sources/index.html"]) writeFileSync(join(folder, file), page);
    const cookies = new Map<Role, string>();
    const store = await openFieldbookStore(settings);
    await createUserPerRole(new Accounts(store, teamSettings), roles, cookies);
    await store.close();
    const logged: string[] = [];
    const started = await start(
      { folder, port: 0 },
      settings,
      teamSettings,
      createLog("off", (line) => void logged.push(line)),
    );
    onTestFinished(() => started.stop());
    const send = async (role: Role, path: string, init?: RequestInit) =>
      (
        await fetch(started.server.url + path, { ...init, headers: { Cookie: cookies.get(role)!, Origin: publicUrl } })
      ).text();
    const whoSees = async (text: string, path = "") => {
      const pages = await Promise.all([...cookies.keys()].map((role) => send(role, path)));
      return [...cookies.keys()].filter((_, index) => pages[index]!.includes(text));
    };
    expect(await whoSees('href="/account/"')).toEqual(["owner", ...roles]);
    expect(await whoSees('href="/people/"')).toEqual(["owner"]);

    await started.publishing!.reportBuild(failure);
    for (const path of ["", "missing/", "operations/", "account/", "threads/news/"])
      expect(await whoSees("edition.yaml:3: Unknown key &lt;b&gt;$`.", path), path).toEqual(["owner", "editor"]);
    expect(await whoSees("1 unread")).toEqual(["owner", "editor"]);
    const upTo = /name="upTo" value="([^"]+)/.exec(await send("editor", "threads/news/"))![1]!;
    await send("editor", "threads/news/", { method: "POST", body: new URLSearchParams({ upTo }) });
    await started.publishing!.reportBuild("edition.yaml:4: Another error.");
    expect(await whoSees("1 unread")).toEqual(["owner"]);
    expect(await whoSees("edition.yaml:4")).toEqual(["owner", "editor"]);

    await started.publishing!.reopenSite();
    expect([await whoSees("build failed"), await whoSees("unread"), logged]).toEqual([[], [], []]);
  });

  it("emails each owner and editor once, across retries, restarts, and a mail outage", async () => {
    let now = Date.now();
    const store = await open(() => now);
    const accounts = new Accounts(store, teamSettings);
    const owner = await createUserPerRole(accounts, roles, new Map());
    const addEditor = async (name: string) =>
      (await createUser(accounts, name, await accounts.invite(owner, "editor"))).person;
    await accounts.updateUser(owner, (await addEditor("blocked")).id, "shut-out");
    await setMailChoice(store, await addEditor("quiet"), "nothing");
    const restartAndBuild = async (errors: string | undefined, isMailDown = false) => {
      now += 3_600_000;
      const builds = new BuildStatus(store);
      builds.record(errors);
      await builds.saveNotices();
      const sent: string[] = [];
      const deliver = async ({ to, text }: Mail) => {
        if (isMailDown) throw new Error("The mail server is down.");
        sent.push(`${to} ${/^edition.yaml:\d+/m.exec(text)?.[0]}`);
      };
      await Promise.all([1, 2].map(() => mailBuildNotices(store, builds, { site: publicUrl, deliver })));
      return sent.sort();
    };
    const both = ["editor@example.org edition.yaml:3", "owner@example.org edition.yaml:3"];
    await restartAndBuild(failure, true);
    expect(await restartAndBuild(failure)).toEqual(both);
    expect(await restartAndBuild(failure)).toEqual([]);
    expect(await restartAndBuild(undefined)).toEqual([]);
    expect(await restartAndBuild(failure)).toEqual(both);
  });
});
