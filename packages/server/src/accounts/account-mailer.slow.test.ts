import { afterEach, describe, expect, it } from "vitest";
import { readTables } from "../data/copy-tables.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { openMailServer } from "../mail/mail-server.ts";
import { startSmtp } from "../mail/smtp.fixture.ts";
import { getAccountDatabase } from "./account-tables.ts";
import { Accounts } from "./accounts.ts";
import { AccountMailer } from "./account-mailer.ts";
import { InvitationQueue } from "./invitation-queue.ts";
import { createUser } from "./users.fixture.ts";
import { createTestSettings } from "./team-settings.fixture.ts";

const publicUrl = "https://handbook.example.org";
const ada = { name: "Ada", email: "ada@example.org", password: "correct horse battery" };
const bob = { name: "Bob", email: "bob@example.org", password: "staple correct horse" };
const newPassword = "yet another long one";

/** Undoes quoted-printable line folding. */
const decodeMail = (mail: string | undefined): string => (mail ?? "").replaceAll("=\r\n", "").replaceAll("=3D", "=");

describe("account emails", () => {
  const cleanups: (() => Promise<void>)[] = [];
  afterEach(async () => {
    for (const stop of cleanups.splice(0)) await stop();
  });

  describeEachStore(({ open }) => {
    const start = async () => {
      let clockOffset = 0;
      const store = await open(() => Date.now() + clockOffset);
      const smtp = await startSmtp();
      const server = openMailServer({ url: smtp.url, from: "Fieldbook <f@example.org>" });
      cleanups.push(smtp.stop, server.close);
      const accounts = new Accounts(store, createTestSettings(publicUrl));
      const { person: owner } = await createUser(accounts, "Ada");
      const errors: unknown[] = [];
      const createQueue = () => new InvitationQueue({ ...createTestSettings(publicUrl), store, sendsMail: true });
      /** Runs a round as a server does after a restart, with nothing in memory. */
      const sendQueued = () => createQueue().send({ site: publicUrl, deliver: server.deliver });
      const invitations = createQueue();
      const options = { store, accounts, invitations, publicUrl, onError: (error: unknown) => errors.push(error) };
      const mailer = new AccountMailer({ ...options, deliver: server.deliver });
      const advance = (ms: number): void => void (clockOffset += ms);
      return {
        store,
        smtp,
        accounts,
        owner,
        errors,
        mailer,
        manualMailer: new AccountMailer(options),
        options,
        advance,
        sendQueued,
      };
    };

    it("send an invitation link whose secret never reaches a server", async () => {
      const { smtp, accounts, owner, mailer, manualMailer } = await start();
      const { secret, link, mail } = await mailer.invite(owner, "editor", bob.email);
      expect([link, mail]).toEqual([`${publicUrl}/invitation/#${secret}`, { to: bob.email, accepted: true }]);
      expect(new URL(link).pathname + new URL(link).search).not.toContain(secret);
      expect(smtp.emails).toHaveLength(1);
      expect(smtp.emails[0]).toMatch(/^To: bob@example\.org\r$/m);
      expect(decodeMail(smtp.emails[0])).toContain(`Ada invited you`);
      expect(decodeMail(smtp.emails[0])).toContain(link);
      await accounts.accept(secret, bob, new Headers());
      expect(await accounts.listUsers()).toMatchObject([{ role: "owner" }, { name: "Bob", role: "editor" }]);
      expect((await mailer.invite(owner, "reader")).mail).toBeNull();
      expect((await manualMailer.invite(owner, "reader", "cy@example.org")).mail).toBeNull();
      expect(smtp.emails).toHaveLength(1);
    });

    it("report a rejected email and still return the link", async () => {
      const { smtp, accounts, owner, mailer } = await start();
      smtp.reject(true);
      const { secret, mail } = await mailer.invite(owner, "reader", bob.email);
      expect(mail).toMatchObject({
        to: bob.email,
        accepted: false,
        problem: expect.stringContaining("rejected this email") as string,
      });
      await accounts.accept(secret, bob, new Headers());
    });

    it("return the link without waiting for a slow mail server", async () => {
      const { options, owner } = await start();
      const deliver = (): Promise<void> => new Promise(() => {});
      const mailer = new AccountMailer({ ...options, deliver, requestWaitMs: 1 });
      expect((await mailer.invite(owner, "reader", bob.email)).mail?.problem).toContain("may still deliver");
    });

    it("send a reset link to the account's address, regardless of who created it", async () => {
      const { smtp, accounts, owner, mailer } = await start();
      await accounts.accept(await accounts.invite(owner, "reader"), bob, new Headers());
      const { id } = (await accounts.listUsers()).find(({ name }) => name === "Bob")!;
      const { secret, link, mail } = await mailer.issuePasswordReset(owner, id);
      expect([link, mail?.to]).toEqual([`${publicUrl}/new-password/#${secret}`, bob.email]);
      expect(decodeMail(smtp.emails[0])).toContain(link);
      await accounts.accept(secret, { ...bob, name: "", password: newPassword }, new Headers());
      expect(await accounts.signIn(bob.email, newPassword, new Headers())).toBeDefined();
      await expect(mailer.issuePasswordReset({ id, name: "Bob", role: "reader" }, owner.id)).rejects.toThrow(/role/);
    });

    it("send a one-hour reset link on request, and nothing to unknown addresses", async () => {
      const { store, smtp, accounts, owner, mailer, advance } = await start();
      await accounts.accept(await accounts.invite(owner, "reader"), bob, new Headers());
      const extractSecret = (mail: string | undefined): string =>
        /\/new-password\/#([\w-]{43})\s/.exec(decodeMail(mail))?.[1] ?? "none";
      mailer.requestPasswordReset("nobody@example.org");
      mailer.requestPasswordReset(bob.email);
      mailer.requestPasswordReset(bob.email);
      await mailer.idle();
      expect(smtp.emails.map((mail) => /^To: (\S+)/m.exec(mail)?.[1])).toEqual([bob.email, bob.email]);
      const credentials = { ...bob, name: "", password: newPassword };
      await accounts.accept(extractSecret(smtp.emails[0]), credentials, new Headers());
      expect(await accounts.signIn(bob.email, bob.password, new Headers())).toBeUndefined();
      expect(await accounts.signIn(bob.email, newPassword, new Headers())).toBeDefined();
      advance(60 * 60 * 1_000 + 1);
      await expect(accounts.accept(extractSecret(smtp.emails[1]), credentials, new Headers())).rejects.toThrow(
        /expired/,
      );
      // SSO-only users have no password.
      await getAccountDatabase(store).updateTable("account").set({ password: null }).execute();
      mailer.requestPasswordReset(ada.email);
      await mailer.idle();
      expect(smtp.emails).toHaveLength(2);
    });

    it("skip blocked users, and send at most three reset links per address", async () => {
      const { smtp, accounts, owner, errors, mailer } = await start();
      await accounts.accept(await accounts.invite(owner, "reader"), bob, new Headers());
      for (let index = 0; index < 5; index += 1) mailer.requestPasswordReset(ada.email);
      await mailer.idle();
      expect(smtp.emails).toHaveLength(3);
      await accounts.updateUser(owner, (await accounts.listUsers())[1]!.id, "shut-out");
      mailer.requestPasswordReset(bob.email);
      await mailer.idle();
      expect([smtp.emails.length, errors]).toEqual([3, []]);
    });

    it("retry a reset link after an outage, until it expires", async () => {
      const { smtp, mailer, advance, sendQueued } = await start();
      smtp.rejectConnections(true);
      mailer.requestPasswordReset(ada.email);
      await mailer.idle();
      smtp.rejectConnections(false);
      await sendQueued();
      expect(smtp.emails).toHaveLength(0);
      advance(59 * 60_000);
      await sendQueued();
      await sendQueued();
      expect(smtp.emails).toHaveLength(1);
      smtp.rejectConnections(true);
      mailer.requestPasswordReset(ada.email);
      await mailer.idle();
      smtp.rejectConnections(false);
      advance(61 * 60_000);
      await sendQueued();
      expect(smtp.emails).toHaveLength(1);
    });

    it("send every kind of deferred link after a restart, without storing a secret", async () => {
      const { store, smtp, accounts, owner, mailer, advance, sendQueued } = await start();
      smtp.fail("RCPT TO", 451);
      const links = [await mailer.invite(owner, "reader", bob.email), await mailer.issuePasswordReset(owner, owner.id)];
      mailer.requestPasswordReset(ada.email);
      await mailer.idle();
      smtp.reject(false);
      advance(60_000);
      await sendQueued();
      await sendQueued();
      const secrets = smtp.emails.map((mail) => /\/#([\w-]{43})\s/.exec(decodeMail(mail))![1]!);
      expect(secrets).toEqual([expect.any(String), ...links.map(({ secret }) => secret)]);
      for await (const { rows } of readTables(store))
        for (const secret of secrets) expect(JSON.stringify(rows)).not.toContain(secret);
      await accounts.accept(secrets[0]!, { ...ada, name: "", password: newPassword }, new Headers());
      expect(await accounts.signIn(ada.email, newPassword, new Headers())).toBeDefined();
    });

    it("drop a blocked user's queued reset link, and keep everyone else's", async () => {
      const { smtp, accounts, owner, mailer, advance, sendQueued } = await start();
      const { person } = await createUser(accounts, "Bob", await accounts.invite(owner, "reader"));
      smtp.fail("RCPT TO", 451);
      for (const { email } of [ada, bob]) mailer.requestPasswordReset(email);
      await mailer.idle();
      await accounts.updateUser(owner, person.id, "shut-out");
      smtp.reject(false);
      advance(60_000);
      await sendQueued();
      expect(smtp.emails.map((mail) => /^To: (\S+)/m.exec(mail)?.[1])).toEqual([ada.email]);
    });

    it("log a failed delivery without naming the recipient", async () => {
      const { smtp, errors, mailer } = await start();
      smtp.reject(true);
      mailer.requestPasswordReset(ada.email);
      await mailer.idle();
      expect(String(errors)).toContain("rejected this email");
      expect(String(errors)).not.toContain(ada.email);
    });
  });
});
