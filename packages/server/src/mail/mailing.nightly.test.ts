import { afterEach, describe, expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { snapshotRows } from "../data/snapshot.fixture.ts";
import type { Store } from "../data/store.ts";
import { deletePost } from "../threads/delete-content.ts";
import { reply, setSubscription, startThread, unsubscribeByToken } from "../threads/write-threads.ts";
import { updateThread } from "../threads/update-thread.ts";
import { readNotificationDetails, readNotifications, describeStateChange } from "../threads/notifications.ts";
import { allMigrations } from "../open-fieldbook-store.ts";
import { openStore } from "../data/store.ts";
import { setMailChoice, cancelUnsentBacklog } from "./mail-tables.ts";
import { startSmtp } from "./smtp.fixture.ts";
import { startMailing } from "./start-mailing.ts";
import type { Mailing } from "./start-mailing.ts";

const ada: Actor = { id: "p-ada", name: "Ada", role: "contributor" };
const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };

describe("notification email", () => {
  const toStop: { stop(): Promise<void> }[] = [];
  afterEach(async () => {
    for (const item of toStop.splice(0)) await item.stop();
  });

  describeEachStore(({ open, newSettings }) => {
    const start = async (store: Store) => {
      const smtp = await startSmtp();
      const mail = { url: smtp.url, from: "Fieldbook <f@example.org>" };
      const errors: unknown[] = [];
      const mailing: Mailing = startMailing(
        store,
        { mail },
        {
          site: "https://book.example.org",
          lookUpEmail: async (id) => (id === "p-ada" ? "ada@example.org" : undefined),
          onError: (error) => errors.push(error),
          intervalMs: 1_000_000,
        },
      );
      toStop.push(mailing, smtp);
      return { smtp, mailing, errors };
    };

    it("leaves other users' notifications and subscriptions alone", async () => {
      const store = await open();
      const { smtp, mailing } = await start(store);
      const { threadId } = await startThread(store, ben, { kind: "question", chapter: "", body: "Why?" });
      await reply(store, ada, threadId, "Because.");
      await mailing.sendNow();
      await reply(store, ben, threadId, "Thanks.");
      const bystander = await snapshotRows(store, ben.id);
      await mailing.sendNow();
      expect([smtp.emails.length, await snapshotRows(store, ben.id)]).toEqual([1, bystander]);
    });

    it("is sent once per reply, with an unsubscribe link", async () => {
      const store = await open();
      const { smtp, mailing, errors } = await start(store);
      const { threadId } = await startThread(store, ada, {
        kind: "question",
        chapter: "",
        title: "Why\r\nBcc: x@y.z",
        body: "Why?",
      });
      await reply(store, ben, threadId, "Because.");
      await Promise.all([mailing.sendNow(), mailing.sendNow()]);
      await mailing.sendNow();
      expect(errors).toEqual([]);
      expect(smtp.emails).toHaveLength(1);
      const [mail = ""] = smtp.emails;
      expect(mail).toMatch(/^To: ada@example\.org\r$/m);
      expect(mail).toMatch(/^Subject: \[Fieldbook\] Why Bcc: x@y\.z\r$/m);
      expect(mail).not.toMatch(/^Bcc:/m);
      expect(mail).toContain("Ben wrote:");
      // Read the token from the unfolded header. In the body, a token starting with "3D" would look like an encoded
      // "=".
      const headerBlock = (mail.split("\r\n\r\n")[0] ?? "").replaceAll(/\r\n[ \t]+/g, " ");
      const link = /List-Unsubscribe: <(https:\/\/book\.example\.org\/threads\/unsubscribe\?token=([\w-]+))>/.exec(
        headerBlock,
      );
      const token = link?.[2] ?? "";
      const lines = mail.replaceAll("=\r\n", "");
      expect(lines.includes(link?.[1] ?? "-") || lines.includes(`token=3D${token}`)).toBe(true);
      expect(await unsubscribeByToken(store, token)).toBe(threadId);
      await reply(store, ben, threadId, "And more.");
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
    });

    it("is retried after a rejection, and eventually dropped", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { smtp, mailing } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      await reply(store, ben, threadId, "Because.");
      smtp.reject(true);
      await mailing.sendNow();
      smtp.reject(false);
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(0);
      now += 61_000;
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
      await reply(store, ben, threadId, "Again.");
      smtp.fail("RCPT TO", 550, "5.1.1 No such user");
      for (let attempt = 0; attempt < 8; attempt += 1) {
        await mailing.sendNow();
        now += 5 * 3_600_000;
      }
      const states = await store.db.selectFrom("notification").select("mail_state").orderBy("id").execute();
      expect(states.map(({ mail_state }) => mail_state)).toEqual(["sent", "failed"]);
    });

    it("survives a day-long mail server outage and a restart", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      const { smtp, mailing, errors } = await start(store);
      smtp.rejectConnections(true);
      const bodies = Array.from({ length: 50 }, (_, number) => `Reply ${number}.`);
      for (const body of bodies) await reply(store, ben, threadId, body);
      for (let hour = 0; hour < 24; hour += 1) {
        await mailing.sendNow();
        now += 3_600_000;
      }
      await mailing.stop();
      smtp.rejectConnections(false);
      const restarted = startMailing(
        store,
        { mail: { url: smtp.url, from: "f@example.org" } },
        {
          site: "https://book.example.org",
          lookUpEmail: async () => "ada@example.org",
          onError: (e) => errors.push(e),
        },
      );
      toStop.push(restarted);
      await restarted.sendNow();
      expect(smtp.emails).toHaveLength(1);
      expect(bodies.filter((body) => !smtp.emails[0]!.includes(`\r\n${body}\r\n`))).toEqual([]);
      expect(errors).toEqual([expect.stringContaining("didn't accept the email")]);
    });

    it("logs an outage once, even if each reply has another ID", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { smtp, mailing, errors } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      await reply(store, ben, threadId, "Because.");
      for (const id of ["a1", "b2"]) {
        smtp.fail("DATA", 550, `5.4.5 Daily limit exceeded, ID ${id}`);
        await mailing.sendNow();
        now += 3_600_000;
      }
      expect(smtp.emails).toEqual([]);
      expect(errors).toEqual([expect.stringContaining("Daily limit exceeded, ID a1")]);
    });

    it("is dropped after a week, with a count in the log", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { smtp, mailing, errors } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      for (const body of ["One.", "Two."]) await reply(store, ben, threadId, body);
      now += 8 * 24 * 3_600_000;
      await mailing.sendNow();
      expect(smtp.emails).toEqual([]);
      expect(errors).toEqual([expect.stringMatching(/^2 notifications couldn't be emailed for a week/)]);
    });

    it("batches replies but sends mentions immediately", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { smtp, mailing } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      for (let minute = 0; minute < 60; minute += 1) {
        await reply(store, ben, threadId, `Minute ${minute}.`);
        await mailing.sendNow();
        now += 60_000;
      }
      expect(smtp.emails).toHaveLength(2);
      await reply(store, ben, threadId, "Look, @ada.");
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(3);
      expect(smtp.emails[2]).toContain("Minute 59.");
      expect(smtp.emails[2]).toContain("Ben mentioned you:");
    });

    it("respects the user's preference", async () => {
      const store = await open();
      const { smtp, mailing } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      await setMailChoice(store, ada, "mentions");
      await reply(store, ben, threadId, "Because.");
      await mailing.sendNow();
      expect(smtp.emails).toEqual([]);
      await reply(store, ben, threadId, "You see, @ada?");
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
      await setMailChoice(store, ada, "nothing");
      await reply(store, ben, threadId, "Well, @ada?");
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
      expect(await readNotifications(store.db, ada.id)).toHaveLength(3);
    });

    it("isn't sent for activity from before it was configured", async () => {
      const settings = await newSettings();
      const withoutMail = await openStore(settings, allMigrations);
      const { threadId } = await startThread(withoutMail, ada, { kind: "question", chapter: "", body: "Why?" });
      await reply(withoutMail, ben, threadId, "Long ago.");
      await withoutMail.close();
      const store = await openStore({ ...settings, mail: {} }, allMigrations);
      const { smtp, mailing } = await start(store);
      await reply(store, ben, threadId, "Just now.");
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
      expect(smtp.emails[0]).toContain("Just now.");
      expect(smtp.emails[0]).not.toContain("Long ago.");
      await store.close();
    });

    it.for([
      { attempts: 0, becomes: "not-wanted" },
      { attempts: 1, becomes: "wanted" },
    ])("from an earlier release becomes $becomes after $attempts attempts", async ({ attempts, becomes }) => {
      const settings = { ...(await newSettings()), mail: {} };
      let now = 1_764_000_000_000;
      const old = await openStore(
        settings,
        allMigrations.filter(({ name }) => name < "0400"),
        () => now,
      );
      const { threadId } = await startThread(old, ada, { kind: "question", chapter: "", body: "Why?" });
      for (const body of ["One.", "Two."]) await reply(old, ben, threadId, body);
      const first = old.db.selectFrom("notification").select(({ fn }) => fn.min("id").as("id"));
      await old.db.updateTable("notification").set({ mail_attempts: attempts }).where("id", "=", first).execute();
      await old.close();
      now += 60_000;
      const store = await openStore(settings, allMigrations, () => now);
      await cancelUnsentBacklog(store);
      const states = await store.db.selectFrom("notification").select("mail_state").execute();
      expect(states.map(({ mail_state }) => mail_state)).toEqual([becomes, becomes]);
      await store.close();
    });

    it("reaches mentioned users unless they unsubscribed, who still get a notification", async () => {
      const store = await open();
      const { smtp, mailing } = await start(store);
      await startThread(store, ada, { kind: "question", chapter: "", body: "So that Ada is known." });
      const { threadId } = await startThread(store, ben, {
        kind: "question",
        chapter: "",
        body: "What do you think, @ada?",
      });
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
      await setSubscription(store, ada, threadId, false);
      await reply(store, ben, threadId, "Well, @ada?");
      await mailing.sendNow();
      expect(smtp.emails).toHaveLength(1);
      const notifications = await readNotifications(store.db, ada.id);
      expect(notifications.map(({ reason }) => reason)).toEqual(["mention", "mention"]);
    });

    it("says who resolved a thread and why, even after later changes, and so does the notification", async () => {
      const store = await open(() => 1_764_000_000_000);
      const { smtp, mailing } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      const editor = { ...ben, role: "editor" } as const;
      await updateThread(store, editor, threadId, 1, { state: "resolved", reason: "It is in the text now." });
      await updateThread(store, editor, threadId, 2, { state: "open" });
      await mailing.sendNow();
      const sentences = ["Ben resolved this thread: It is in the text now.", "Ben reopened this thread"];
      expect(smtp.emails.map((mail) => sentences.filter((text) => mail.includes(`${text}\r\n`)))).toEqual([sentences]);
      const notifications = await readNotificationDetails(store.db, ada.id);
      expect(notifications.map((item) => describeStateChange(item, "this thread"))).toEqual(sentences.toReversed());
    });

    it("isn't sent for deleted posts, or to users who unsubscribed or have no address", async () => {
      const store = await open();
      const { smtp, mailing } = await start(store);
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      await deletePost(store, ben, await reply(store, ben, threadId, "A typo."), 1);
      await reply(store, ben, threadId, "Better.");
      await setSubscription(store, ada, threadId, false);
      await reply(store, ada, threadId, "For Ben, who has no address");
      await mailing.sendNow();
      expect(smtp.emails).toEqual([]);
    });
  });
});
