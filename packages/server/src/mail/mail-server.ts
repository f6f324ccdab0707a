import { createHash } from "node:crypto";
import { isIP } from "node:net";
import { unescape } from "node:querystring";
import { PassThrough } from "node:stream";
import type { MailSettings } from "../settings.ts";
import { explainFailure } from "./mail-error.ts";

export interface Mail {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** The unsubscribe URL, for recurring email. */
  readonly unsubscribe?: string;
  /** Identifies the message across attempts, so that they share a Message-ID. Default: a random Message-ID. */
  readonly key?: string;
}

/**
 * Submits an email.
 * @throws MailError if it isn't accepted.
 */
export type Deliver = (mail: Mail) => Promise<void>;

export interface MailServer {
  readonly deliver: Deliver;
  /** Waits for `inFlight`, aborting deliveries after two seconds. */
  close(inFlight?: Promise<unknown>): Promise<void>;
}

/**
 * RFC 5321, section 4.5.3.2: five minutes for the greeting, and ten for the reply to a message. Shorter timeouts cause
 * duplicates.
 */
export const smtpTimeouts = {
  dnsTimeout: 30_000,
  connectionTimeout: 330_000,
  greetingTimeout: 300_000,
  socketTimeout: 600_000,
};
/** The limit for a whole delivery, since the timeouts above apply to each step. */
const deliveryTimeoutMs = 30 * 60_000;
/** How long a process holds a queued message. It outlasts a delivery, so that no other process sends a duplicate. */
export const mailLeaseMs = deliveryTimeoutMs + 60_000;
const closeTimeoutMs = 2_000;

/** Returns the URL's host if it's a fully qualified domain name. */
function findDomainName(url = ""): string | undefined {
  const hostname = URL.parse(url)?.hostname ?? "";
  return hostname.includes(".") && isIP(hostname) === 0 ? hostname : undefined;
}

/** Replaces Fieldbook's name in a subject's tag with the company's. */
export const tagSubject = (subject: string, company = "Fieldbook"): string =>
  subject.replace(/^\[Fieldbook\]/, () => `[${company}]`);

/** Creates an SMTP client. It connects once per message. */
export function openMailServer(
  {
    url,
    from,
    publicUrl,
    company,
  }: MailSettings & { readonly publicUrl?: string; readonly company?: string | undefined },
  timeouts: Partial<typeof smtpTimeouts> = {},
): MailServer {
  const { host, hostname, protocol, username, password } = new URL(url);
  // Require TLS before sending a password, except on loopback or if the URL overrides it.
  const requireTLS = protocol === "smtp:" && username !== "" && !/^(?:localhost|127\..*|\[::1\])$/.test(hostname);
  // In a container, nodemailer's default is `EHLO [127.0.0.1]`, which some relays reject.
  const name = findDomainName(publicUrl);
  const options = { url, name, requireTLS, ...smtpTimeouts, ...timeouts, socketCloseTimeout: 1_000 };
  const domain = /@([^\s@<>]+)>?$/.exec(from)?.[1] ?? "localhost";
  const closing = new AbortController();
  return {
    deliver: async ({ to, subject, text, unsubscribe, key }) => {
      const headers = {
        "Auto-Submitted": "auto-generated",
        ...(unsubscribe !== undefined && {
          "List-Unsubscribe": `<${unsubscribe}>`,
          "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
        }),
      };
      const messageId = key && `<${createHash("sha256").update(`${to} ${key}`).digest("hex").slice(0, 32)}@${domain}>`;
      const transport = (await import("nodemailer")).createTransport(options as object);
      // nodemailer's errors don't say whether the message went out, but it reads this stream only to send it.
      const content = new PassThrough();
      transport.use("stream", ({ message }, done) => {
        message.processFunc((input) => input.pipe(content));
        done();
      });
      const deadline = AbortSignal.timeout(deliveryTimeoutMs);
      const signal = AbortSignal.any([closing.signal, deadline]);
      try {
        const tagged = tagSubject(subject, company);
        await transport.sendMail({ from, to, subject: tagged, text, headers, messageId, signal });
      } catch (error) {
        // Some replies name the mailbox without its domain.
        const secrets = [unescape(password), to.replace(/@[^@]*$/, "")];
        const delivery = { host, secrets, wasTransmitted: content.readableEnded };
        throw explainFailure(deadline.aborted ? { code: "ETIMEDOUT" } : error, delivery);
      } finally {
        transport.close();
      }
    },
    close: async (inFlight) => {
      const timer = setTimeout(() => closing.abort(), closeTimeoutMs);
      await inFlight;
      clearTimeout(timer);
      closing.abort();
    },
  };
}
