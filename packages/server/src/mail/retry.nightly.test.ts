import { describe, expect, it, onTestFinished } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { reply, startThread } from "../threads/write-threads.ts";
import type { MailError } from "./mail-error.ts";
import { openMailServer, smtpTimeouts } from "./mail-server.ts";
import { sendNotifications } from "./send-notifications.ts";
import { startSmtp } from "./smtp.fixture.ts";
import type { SmtpServer } from "./smtp.fixture.ts";

const minuteMs = 60_000;
const ada = { id: "p-ada", name: "Ada", role: "contributor" } as const;
const ben = { id: "p-ben", name: "Ben", role: "contributor" } as const;

async function connect() {
  const smtp = await startSmtp();
  const client = openMailServer({ url: smtp.url, from: "Fieldbook <f@example.org>" }, { socketTimeout: 1_000 });
  onTestFinished(() => smtp.stop());
  return { smtp, deliver: client.deliver };
}

async function failWith(...failure: Parameters<SmtpServer["fail"]>): Promise<MailError> {
  const { smtp, deliver } = await connect();
  smtp.fail(...failure);
  const mail = { to: "ada@example.org", subject: "Hi", text: "Hi" };
  return (await deliver(mail).catch((reason: unknown) => reason)) as MailError;
}

it("waits as long as RFC 5321 recommends", () => {
  expect(smtpTimeouts.socketTimeout).toBeGreaterThanOrEqual(10 * minuteMs);
  expect(Math.min(smtpTimeouts.greetingTimeout, smtpTimeouts.connectionTimeout)).toBeGreaterThanOrEqual(5 * minuteMs);
});

it.for([
  ["MAIL FROM", 451, "4.3.0 Try later", "unavailable", "temporarily unavailable"],
  ["MAIL FROM", 550, "5.7.1 Sender not allowed", "unavailable", "FIELDBOOK_MAIL_FROM"],
  ["MAIL FROM", 530, "5.7.0 Log in first", "unavailable", "requires a login"],
  ["RCPT TO", 421, "Busy", "unavailable", "temporarily unavailable"],
  ["RCPT TO", 450, "4.7.1 Greylisted", "deferred", "deferred"],
  ["RCPT TO", 550, "5.1.1 No such user", "rejected", "rejected the recipient"],
  ["RCPT TO", 550, "5.1.0 Sender address rejected", "deferred", "FIELDBOOK_MAIL_FROM"],
  ["RCPT TO", 554, "5.7.1 Relay access denied", "deferred", "FIELDBOOK_MAIL_FROM"],
  ["DATA", 452, "Out of space", "deferred", "deferred"],
  ["DATA", 550, "5.4.5 Daily sending limit exceeded", "deferred", "quota"],
  ["DATA", 554, "Email address is not verified", "deferred", "FIELDBOOK_MAIL_FROM"],
] as const)("classifies %s with reply %s %s as %s", async ([step, code, text, failure, advice]) => {
  const error = await failWith(step, code, text);
  expect(error.failure).toBe(failure);
  expect(error.message).toContain(advice);
  expect(error.message).toContain(`${code} ${text}`);
});

it.for([
  ["MAIL FROM", "unavailable"],
  ["DATA", "unacknowledged"],
] as const)("classifies no reply to %s as %s", async ([step, failure]) => {
  expect((await failWith(step, "hang")).failure).toBe(failure);
});

it("masks addresses and link secrets in the reply", async () => {
  const text = `<Ada@example.org>: no user ada in Canada, from f%40example.org, see /invitation/#${"x".repeat(43)}`;
  expect((await failWith("RCPT TO", 550, text)).message).toContain(
    '"550 <***>: no user *** in Canada, from *** see /invitation/#***"',
  );
});

describe("queued notifications", () => {
  describeEachStore(({ open }) => {
    async function setUp() {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { smtp, deliver } = await connect();
      const log: string[] = [];
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
      const post = (body: string) => reply(store, ben, threadId, body);
      await post("First.");
      const options = {
        site: "",
        deliver,
        lookUpEmail: async () => "ada@example.org",
        onGiveUp: (line: string) => log.push(line),
      };
      const sendAfter = (minutes: number) => {
        now += minutes * minuteMs;
        return sendNotifications(store, options);
      };
      const listMessageIds = () => smtp.emails.map((mail) => /^Message-ID: (.+)/im.exec(mail)![1]);
      return { smtp, log, post, sendAfter, messageIds: listMessageIds };
    }

    it("are sent at most six times, with one Message-ID, if the server never acknowledges them", async () => {
      const { smtp, log, sendAfter, messageIds } = await setUp();
      smtp.fail("DATA", "hang");
      for (let round = 0; round < 10; round += 1) await sendAfter(600);
      expect(messageIds()).toEqual(Array.from({ length: 6 }, () => messageIds()[0]));
      expect(log).toEqual([expect.stringContaining("Gave up")]);
    });

    it("aren't merged into a retry, which the recipient may discard as a duplicate", async () => {
      const { smtp, post, sendAfter, messageIds } = await setUp();
      smtp.fail("DATA", "hang");
      await sendAfter(0);
      smtp.reject(false);
      await post("Second.");
      await sendAfter(60);
      await sendAfter(60);
      expect(smtp.emails.map((mail) => mail.match(/First|Second/g))).toEqual([["First"], ["First"], ["Second"]]);
      expect(messageIds().map((id) => id === messageIds()[0])).toEqual([true, true, false]);
    });

    it("aren't sent by another process during a slow delivery", async () => {
      const { smtp, sendAfter } = await setUp();
      smtp.fail("DATA", "hang");
      const slow = sendAfter(0);
      await expect.poll(() => smtp.emails.length, { timeout: 10_000 }).toBe(1);
      await Promise.all([sendAfter(20), slow]);
      expect(smtp.emails).toHaveLength(1);
    });

    it.for([
      [451, "MAIL FROM"],
      [451, "RCPT TO"],
      [554, "DATA"],
    ] as const)("survive days of %d replies to %s", async ([code, step]) => {
      const { smtp, log, sendAfter } = await setUp();
      smtp.fail(step, code);
      for (let round = 0; round < 10; round += 1) await sendAfter(600);
      smtp.reject(false);
      await sendAfter(60);
      expect([smtp.emails.length, log]).toEqual([1, []]);
    });
  });
});
