import { describe, expect, it } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { openStore } from "../data/store.ts";
import type { Store } from "../data/store.ts";
import { toCookieHeader } from "../testing/cookies.ts";
import { getAccountDatabase, accountMigrations } from "./account-tables.ts";
import { Accounts } from "./accounts.ts";
import type { Actor } from "./actor.ts";
import { verifyAudit } from "./audit-log.ts";
import { createOwnerLink } from "./owner-link.ts";
import { createTestSettings } from "./team-settings.fixture.ts";

const settings = createTestSettings("https://handbook.example.org");
const ada = { name: "Ada", email: "ada@example.org", password: "correct horse battery" };
const bob = { name: "Bob", email: "bob@example.org", password: "staple correct horse" };

/** Converts `Set-Cookie` response headers into a request's `Cookie` header. */
const toCookieHeaders = (headers = new Headers()): Headers => new Headers({ Cookie: toCookieHeader(headers) });

interface Team {
  readonly store: Store;
  readonly accounts: Accounts;
  readonly owner: Actor;
  readonly ownerHeaders: Headers;
  advance(milliseconds: number): void;
}

describe("accounts", () => {
  describeEachStore(({ newSettings, open }) => {
    const start = async (): Promise<Team> => {
      let clockOffset = 0;
      const store = await open(() => Date.now() + clockOffset);
      const accounts = new Accounts(store, settings);
      const ownerHeaders = toCookieHeaders(await accounts.accept((await accounts.setUp()) ?? "", ada, new Headers()));
      const owner = (await accounts.identify(ownerHeaders))!;
      return { store, accounts, owner, ownerHeaders, advance: (milliseconds) => (clockOffset += milliseconds) };
    };
    const join = async ({ accounts, owner }: Team): Promise<Headers> =>
      toCookieHeaders(await accounts.accept(await accounts.invite(owner, "contributor"), bob, new Headers()));

    it("start with one owner, who joins with the setup secret", async () => {
      const { accounts, owner } = await start();
      expect(owner).toMatchObject({ name: "Ada", role: "owner" });
      expect(await accounts.setUp()).toBeUndefined();
    });

    it("have only one first owner when several processes start at once", async () => {
      const storeSettings = await newSettings();
      const stores = await Promise.all([1, 2, 3].map(() => openStore(storeSettings, accountMigrations)));
      const instances = stores.map((store) => new Accounts(store, settings));
      const secrets = new Set(await Promise.all(instances.map((item) => item.setUp())));
      expect(secrets.size).toBe(1);
      const [secret = ""] = secrets;
      const results = await Promise.allSettled([
        instances[0]!.accept(secret, ada, new Headers()),
        instances[1]!.accept(secret, bob, new Headers()),
      ]);
      expect(results.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
      expect(await instances[2]!.setUp()).toBeUndefined();
      for (const store of stores) await store.close();
    });

    it("let the only owner recover access with a CLI link, and audit it", async () => {
      const { store, accounts, owner } = await start();
      const newPassword = { ...ada, name: "", password: "yet another long one" };
      const link = await createOwnerLink(store, settings.publicUrl);
      expect(link.email).toBe(ada.email);
      await accounts.accept(link.link.replace(/^.*\/new-password\/#/, ""), newPassword, new Headers());
      expect(await accounts.signIn(ada.email, newPassword.password, new Headers())).toBeDefined();
      const entries = getAccountDatabase(store).selectFrom("audit_entry").select(["action", "subject"]);
      expect(await entries.where("actor_id", "=", "server command").execute()).toEqual([
        { action: "password-secret.made", subject: owner.id },
      ]);
    });

    it("promote the user named in the CLI, and require a name if there are several owners", async () => {
      const team = await start();
      const { store, accounts, owner } = team;
      const { id } = (await accounts.identify(await join(team)))!;
      await accounts.updateUser(owner, id, "shut-out");
      const recovery = await createOwnerLink(store, settings.publicUrl, " Bob@example.org");
      // Nothing changes until the link is used.
      expect((await accounts.listUsers())[1]).toMatchObject({
        email: bob.email,
        role: "contributor",
        shutOut: true,
      });
      await accounts.accept(recovery.link.replace(/^.*#/, ""), { ...bob, name: "" }, new Headers());
      await expect(createOwnerLink(store, settings.publicUrl)).rejects.toThrow(/ada@example\.org, bob@example\.org/);
      const { link, email } = await createOwnerLink(store, settings.publicUrl, "cy@example.org");
      expect(email).toBeUndefined();
      await accounts.accept(link.replace(/^.*\/invitation\/#/, ""), { ...bob, email: "cy@example.org" }, new Headers());
      expect((await accounts.listUsers()).map(({ role, shutOut }) => [role, shutOut])).toEqual(
        [1, 2, 3].map(() => ["owner", false]),
      );
    });

    it("let an SSO-only user set a password", async () => {
      const team = await start();
      const { store, accounts, owner } = team;
      const { id } = (await accounts.identify(await join(team)))!;
      const bobAccount = getAccountDatabase(store).updateTable("account").where("userId", "=", id);
      await bobAccount.set({ providerId: "oidc", password: null }).execute();
      const secret = await accounts.issuePasswordReset(owner, id);
      await accounts.accept(secret, { ...bob, name: "" }, new Headers());
      expect(await accounts.signIn(bob.email, bob.password, new Headers())).toBeDefined();
    });

    it("accept an invitation once, with its role", async () => {
      const { accounts, owner } = await start();
      const secret = await accounts.invite(owner, "editor");
      const people = [bob, { ...bob, email: "eve@example.org" }];
      const results = await Promise.allSettled(people.map((item) => accounts.accept(secret, item, new Headers())));
      const joined = results.filter((result) => result.status === "fulfilled");
      expect(joined).toHaveLength(1);
      expect(await accounts.identify(toCookieHeaders(joined[0]?.value))).toMatchObject({ role: "editor" });
    });

    it("let an owner create a reset link that works for only one user", async () => {
      const team = await start();
      const { accounts, owner } = team;
      const before = await join(team);
      const person = (await accounts.identify(before))!;
      await expect(accounts.issuePasswordReset(person, owner.id)).rejects.toThrow(/role doesn't allow/);
      const secret = await accounts.issuePasswordReset(owner, person.id);
      const credentials = { ...bob, password: "yet another long one" };
      await expect(accounts.accept(secret, { ...credentials, email: ada.email }, new Headers())).rejects.toThrow(
        /address/,
      );
      const after = toCookieHeaders(await accounts.accept(secret, credentials, new Headers()));
      expect(await accounts.identify(after)).toMatchObject({ id: person.id, role: "contributor" });
      expect(await accounts.identify(before)).toBeUndefined();
      expect(await accounts.signIn(bob.email, bob.password, new Headers())).toBeUndefined();
      await expect(accounts.accept(secret, credentials, new Headers())).rejects.toThrow(/was already used/);
    });

    it("reject an expired or unknown invitation", async () => {
      const { accounts, owner, advance } = await start();
      const secret = await accounts.invite(owner, "editor");
      advance(7 * 24 * 60 * 60 * 1_000 + 1);
      await expect(accounts.accept(secret, bob, new Headers())).rejects.toThrow(/has expired/);
      await expect(accounts.accept("none", bob, new Headers())).rejects.toThrow(/has expired/);
    });

    it("leave an invitation open if creating the account failed", async () => {
      const { accounts, owner } = await start();
      const secret = await accounts.invite(owner, "reader");
      await expect(accounts.accept(secret, { ...bob, password: "short" }, new Headers())).rejects.toThrow(/12 to 256/);
      await accounts.accept(secret, bob, new Headers());
    });

    it("create a user atomically, leaving the invitation open on failure", async () => {
      const { store, accounts, owner } = await start();
      const secret = await accounts.invite(owner, "editor");
      // This table is written last.
      await store.db.schema.alterTable("person").renameTo("away").execute();
      await expect(accounts.accept(secret, bob, new Headers())).rejects.toThrow(/couldn't be created/);
      await store.db.schema.alterTable("away").renameTo("person").execute();
      expect(await accounts.listUsers()).toMatchObject([{ name: "Ada" }]);
      expect(await accounts.listInvitations()).toHaveLength(1);
      const headers = toCookieHeaders(await accounts.accept(secret, bob, new Headers()));
      expect(await accounts.identify(headers)).toMatchObject({ name: "Bob", role: "editor" });
    });

    it("respond identically to a wrong password and an unknown address", async () => {
      const { accounts } = await start();
      expect(await accounts.signIn(ada.email, "wrong horse battery", new Headers())).toBeUndefined();
      expect(await accounts.signIn("nobody@example.org", ada.password, new Headers())).toBeUndefined();
      const cookie = await accounts.signIn(ada.email, ada.password, new Headers());
      expect(cookie?.getSetCookie()[0]).toMatch(/^__Secure-fieldbook.*; HttpOnly; Secure; SameSite=Lax/);
    });

    it("prevent session fixation", async () => {
      const { accounts, ownerHeaders } = await start();
      const newSession = toCookieHeaders(await accounts.signIn(ada.email, ada.password, ownerHeaders));
      expect(newSession.get("Cookie")).not.toBe(ownerHeaders.get("Cookie"));
      const forged = new Headers({ Cookie: "__Secure-fieldbook.session_token=planted.c2lnbmF0dXJl" });
      expect(await accounts.identify(forged)).toBeUndefined();
    });

    it("end a session on revocation or sign-out, without affecting other users", async () => {
      const team = await start();
      const { accounts, owner, ownerHeaders } = team;
      const bobHeaders = await join(team);
      const bobActor = (await accounts.identify(bobHeaders))!;
      const [session] = await accounts.listSessions(bobActor);
      await accounts.revokeSession(owner, session!.id);
      expect(await accounts.identify(bobHeaders)).toEqual(bobActor);
      await accounts.revokeSession(bobActor, session!.id);
      expect(await accounts.identify(bobHeaders)).toBeUndefined();
      await accounts.signOut(ownerHeaders);
      expect(await accounts.identify(ownerHeaders)).toBeUndefined();
    });

    it("block a user immediately", async () => {
      const team = await start();
      const { accounts, owner } = team;
      const bobHeaders = await join(team);
      const bobActor = (await accounts.identify(bobHeaders))!;
      await expect(accounts.updateUser(bobActor, owner.id, "reader")).rejects.toThrow(/role doesn't allow/);
      await accounts.updateUser(owner, bobActor.id, "shut-out");
      expect(await accounts.identify(bobHeaders)).toBeUndefined();
      expect(await accounts.signIn(bob.email, bob.password, new Headers())).toBeUndefined();
      await accounts.updateUser(owner, bobActor.id, "editor");
      const restored = toCookieHeaders(await accounts.signIn(bob.email, bob.password, new Headers()));
      expect(await accounts.identify(restored)).toMatchObject({ role: "editor" });
    });

    it("cancel the invitations of a blocked or demoted owner", async () => {
      const team = await start();
      const { accounts, owner } = team;
      const bobHeaders = await join(team);
      const bobActor = (await accounts.identify(bobHeaders))!;
      for (const change of ["shut-out", "editor"] as const) {
        await accounts.updateUser(owner, bobActor.id, "owner");
        const bobAsOwner = { ...bobActor, role: "owner" } as const;
        const secrets = [
          await accounts.invite(bobAsOwner, "owner"),
          await accounts.issuePasswordReset(bobAsOwner, owner.id),
        ];
        expect((await accounts.listInvitations()).map(({ role }) => role)).toEqual([
          `new-password:${owner.id}`,
          "owner",
        ]);
        await accounts.updateUser(owner, bobActor.id, change);
        expect(await accounts.listInvitations()).toEqual([]);
        const newcomer = { ...bob, email: "newcomer@example.org" };
        for (const [secret, person] of [
          [secrets[0]!, newcomer],
          [secrets[1]!, ada],
        ] as const) {
          await expect(accounts.accept(secret, person, new Headers())).rejects.toThrow(
            /was already used or has expired/,
          );
        }
      }
      // Even an invitation that wasn't deleted is invalid unless its author is still an owner.
      await accounts.updateUser(owner, bobActor.id, "owner");
      const secret = await accounts.invite({ ...bobActor, role: "owner" }, "owner");
      await getAccountDatabase(team.store)
        .updateTable("user")
        .set({ role: "reader" })
        .where("id", "=", bobActor.id)
        .execute();
      const late = { ...bob, email: "late@example.org" };
      await expect(accounts.accept(secret, late, new Headers())).rejects.toThrow(/was already used or has expired/);
    });

    it("revoke an unused invitation", async () => {
      const { accounts, owner } = await start();
      const secret = await accounts.invite(owner, "editor");
      const [invitation] = await accounts.listInvitations();
      await expect(accounts.revokeInvitation({ ...owner, role: "editor" }, invitation!.id)).rejects.toThrow(
        /doesn't allow/,
      );
      await accounts.revokeInvitation(owner, invitation!.id);
      expect(await accounts.listInvitations()).toEqual([]);
      await expect(accounts.accept(secret, bob, new Headers())).rejects.toThrow(/was already used or has expired/);
    });

    it("make new members available for mentions", async () => {
      const team = await start();
      await join(team);
      const people = await team.store.db.selectFrom("person").select("handle").orderBy("handle").execute();
      expect(people.map(({ handle }) => handle)).toEqual(["ada", "bob"]);
    });

    it("always keep an owner", async () => {
      const { accounts, owner } = await start();
      for (const change of ["reader", "shut-out"] as const) {
        await expect(accounts.updateUser(owner, owner.id, change)).rejects.toThrow(/needs an owner/);
      }
    });

    it("record events in an intact hash chain, without secrets", async () => {
      const team = await start();
      await join(team);
      await team.accounts.signIn(bob.email, bob.password, new Headers());
      const entries = await getAccountDatabase(team.store).selectFrom("audit_entry").selectAll().execute();
      const actions = ["invitation.made", "person.joined", "invitation.made", "person.joined", "session.began"];
      expect(entries.map(({ action }) => action)).toEqual(actions);
      expect(JSON.stringify(entries)).not.toContain("correct");
      expect(await verifyAudit(team.store)).toMatchObject({ whole: true });
    });
  });
});
