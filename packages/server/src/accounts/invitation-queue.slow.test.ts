import { describe, expect, it } from "vitest";
import { readTables } from "../data/copy-tables.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { MailError } from "../mail/mail-error.ts";
import type { Mail } from "../mail/mail-server.ts";
import { readMail } from "../operations/state.ts";
import { Accounts } from "./accounts.ts";
import { InvitationQueue } from "./invitation-queue.ts";
import { createUser } from "./users.fixture.ts";
import { createTestSettings } from "./team-settings.fixture.ts";

const settings = createTestSettings("https://handbook.example.org");
const site = settings.publicUrl;

describe("the invitation queue", () => {
  describeEachStore(({ open }) => {
    async function setUp(count: number) {
      const clock = { now: Date.now() };
      const store = await open(() => clock.now);
      const accounts = new Accounts(store, settings);
      const { person: owner } = await createUser(accounts, "Ada");
      const createQueue = (secret = settings.secret) =>
        new InvitationQueue({ ...settings, secret, store, sendsMail: true });
      const emails = Array.from({ length: count }, (_, index) => `user${index}@example.org`);
      await createQueue().invite(owner, "editor", emails);
      const sent: Mail[] = [];
      const deliver = async (mail: Mail): Promise<void> => void sent.push(mail);
      return { clock, store, accounts, newProcess: createQueue, emails, sent, deliver };
    }

    it("sends 200 invitations once each, after an outage and from two new processes", async () => {
      const { clock, store, accounts, newProcess, emails, sent, deliver } = await setUp(200);
      await newProcess().send({ site, deliver: () => Promise.reject(new MailError("Down", "unavailable")) });
      expect(await readMail(store)).toMatchObject({ waiting: 200 });
      clock.now += 60_000;
      await Promise.all([newProcess().send({ site, deliver }), newProcess().send({ site, deliver })]);
      expect(sent.map(({ to }) => to).sort()).toEqual(emails.toSorted());
      const secret = /#([\w-]+)/.exec(sent[0]!.text)![1]!;
      for await (const { rows } of readTables(store)) expect(JSON.stringify(rows)).not.toContain(secret);
      expect((await createUser(accounts, "Ben", secret)).person.role).toBe("editor");
    });

    it("reports a failure instead of sending a broken link after FIELDBOOK_SECRET changes", async () => {
      const { newProcess, sent, deliver } = await setUp(1);
      const log: string[] = [];
      await newProcess("another secret").send({ site, deliver, onGiveUp: (line) => log.push(line) });
      expect([sent, log.length, [...(await newProcess().listUnsent()).values()]]).toEqual([[], 1, ["failed"]]);
    });
  });
});
