import { escapeRegExp } from "@fieldbook/kernel/internal";

/**
 * What a failed delivery means for retries:
 *
 * - `unavailable`: the mail server is down or misconfigured, so every message waits.
 * - `deferred`: an error reply to this message. It's retried until it's a week old, even after a 5xx, because hosted
 *   services report a bad sender or a used-up quota that way.
 * - `rejected`: the recipient's address is wrong. It's retried a few times.
 * - `unacknowledged`: the message was sent but got no reply, so a retry may be a duplicate. It's retried a few times.
 */
export type MailFailure = "unavailable" | "deferred" | "rejected" | "unacknowledged";

/** A failed delivery. The message gives the cause and the fix, and never names the recipient. */
export class MailError extends Error {
  override readonly name = "MailError";
  readonly failure: MailFailure;

  constructor(message: string, failure: MailFailure, cause?: unknown) {
    super(message, { cause });
    this.failure = failure;
  }
}

/** The fields nodemailer adds to its errors. */
interface SmtpError {
  readonly code?: string;
  /** The operating system's error code, if any. */
  readonly originalCode?: string;
  readonly command?: string;
  /** The mail server's reply. */
  readonly response?: string;
  readonly responseCode?: number;
  readonly message?: string;
}

export interface FailedDelivery {
  /** The mail server's host, with the port if `FIELDBOOK_SMTP_URL` has one. */
  readonly host: string;
  /** Whether the whole message had been sent when the error occurred. */
  readonly wasTransmitted?: boolean;
  /** Text that must not be logged if the reply repeats it, such as the password. */
  readonly secrets?: readonly string[];
}

const replyLabel = " It replied: ";
const maxReplyLength = 500;

/** Removes the quoted reply, which can have a different ID after every attempt. */
export const withoutReply = (problem: string): string => problem.split(replyLabel)[0]!;

/** Masks addresses, secrets, and anything as long as a token, because a spam filter can quote an invitation link. */
function maskReply(reply: string, secrets: readonly string[]): string {
  let masked = reply.replaceAll(/(?:"[^"]*"|[^\s<>()[\]]+)(?:@|%40)[^\s<>()[\]]+/g, "***");
  for (const secret of secrets.filter((text) => text !== "")) {
    masked = masked.replaceAll(new RegExp(`(?<![a-z\\d])${escapeRegExp(secret)}(?![a-z\\d])`, "gi"), "***");
  }
  return masked
    .replaceAll(/[\w+=-]{40,}/g, "***")
    .replaceAll(/[\s\p{Cc}]+/gu, " ")
    .slice(0, maxReplyLength);
}

/** Classifies an error from nodemailer, and quotes the reply. With a hosted service, that's all the operator has. */
export function explainFailure(error: unknown, delivery: FailedDelivery): MailError {
  const { response } = error as SmtpError;
  const [failure, message] = classify(error as SmtpError, delivery);
  const reply = response ? `${replyLabel}"${maskReply(response, delivery.secrets ?? [])}"` : "";
  return new MailError(message + reply, failure, error);
}

/** RFC 3463's codes for a bad recipient, and RFC 7505's. The other 5.1 codes can be about the sender. */
const badRecipient = /^5\.1\.(?:1|2|3|6|10)$/;

function classify(error: SmtpError, { host, wasTransmitted }: FailedDelivery): readonly [MailFailure, string] {
  const { code, command, response = "", responseCode } = error;
  const server = `The mail server ${host}`;
  const enhancedCode = /^\d{3}[ -](\d\.\d+\.\d+)/.exec(response)?.[1] ?? "";
  const status = `${responseCode ?? code} ${enhancedCode}`.trim();
  const isMessageError = code === "EENVELOPE" || code === "EMESSAGE";
  if (responseCode !== undefined && responseCode >= 400 && responseCode < 500) {
    // 421 closes the connection, and MAIL FROM is the same for every message.
    return isMessageError && command !== "MAIL FROM" && responseCode !== 421
      ? ["deferred", `${server} deferred this email (${status}).`]
      : ["unavailable", `${server} is temporarily unavailable (${status}).`];
  }
  if (responseCode === 530)
    return ["unavailable", `${server} requires a login or TLS (${status}). Check FIELDBOOK_SMTP_URL.`];
  // 552 is about the size of this message.
  if (code === "EENVELOPE" && command === "MAIL FROM" && responseCode !== 552) {
    return ["unavailable", `${server} rejected the sender (${status}). Check FIELDBOOK_MAIL_FROM.`];
  }
  if (isMessageError) {
    // Without a reply, nodemailer found the address invalid.
    return responseCode === undefined || (command === "RCPT TO" && badRecipient.test(enhancedCode))
      ? ["rejected", `${server} rejected the recipient (${status}).`]
      : [
          "deferred",
          `${server} rejected this email (${status}). If it rejects others too, check FIELDBOOK_MAIL_FROM and your quota.`,
        ];
  }
  if (wasTransmitted === true)
    return ["unacknowledged", `${server} didn't acknowledge this email, but may still deliver it.`];
  return ["unavailable", explainConnectionFailure(error, server)];
}

function explainConnectionFailure({ code = "", originalCode = "", message = "" }: SmtpError, server: string): string {
  if (code === "EAUTH" || code === "ENOAUTH") {
    return `${server} rejected the username or password. Check FIELDBOOK_SMTP_URL, and that your provider allows passwords for SMTP.`;
  }
  if (code === "ETIMEDOUT")
    return `${server} isn't responding. Check the host and port in FIELDBOOK_SMTP_URL, and any firewall in between.`;
  if (code === "EDNS" || /^(?:ENOTFOUND|EAI_AGAIN)$/.test(originalCode))
    return `${server} wasn't found. Check the host in FIELDBOOK_SMTP_URL.`;
  if (originalCode === "ECONNREFUSED")
    return `${server} refused the connection. Check that it's running and that the port in FIELDBOOK_SMTP_URL is correct.`;
  if (/certificate|CERT|altname/i.test(`${originalCode} ${message}`)) {
    return `${server} has an untrusted certificate (${message}). Use the certificate's hostname in FIELDBOOK_SMTP_URL, or set NODE_EXTRA_CA_CERTS for a private CA.`;
  }
  if (code === "ETLS" || /SSL|TLS/.test(originalCode)) {
    return `${server} failed the TLS handshake. Use smtps:// for port 465, and smtp:// for 587 and 25. If it doesn't support TLS, append ?requireTLS=false to FIELDBOOK_SMTP_URL, which sends the password in plaintext.`;
  }
  if (code === "EABORT") return "The server is shutting down, so the email wasn't sent.";
  return `${server} didn't accept the email (${originalCode || code || message}).`;
}
