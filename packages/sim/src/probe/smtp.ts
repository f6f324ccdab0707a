import type { Listener } from "../model.ts";

export const smtpHost = "smtp";
export const smtpPorts: readonly number[] = [25, 465, 587, 1025, 2525];

const replies: Readonly<Record<string, string>> = {
  EHLO: "250-stub\r\n250 AUTH PLAIN",
  AUTH: "235 Accepted",
  STARTTLS: "220 Ready",
  DATA: "354 Continue",
  QUIT: "221 Bye",
};

/** Returns a mail server that accepts every message. */
export const createMailServer = (onMail: (mail: { to: string; subject: string }) => void): Listener => ({
  accept(endpoint) {
    const reply = (text: string): void => endpoint.write(Buffer.from(`${text}\r\n`));
    const recipients: string[] = [];
    let input = "";
    let message: string | undefined;
    const readLine = (line: string): void => {
      if (message === undefined) {
        const verb = line.split(" ")[0]!.toUpperCase();
        if (verb === "MAIL") recipients.length = 0;
        if (verb === "RCPT") recipients.push(/<(.*)>/.exec(line)?.[1] ?? "");
        if (verb === "DATA") message = "";
        reply(replies[verb] ?? "250 OK");
      } else if (line === ".") {
        onMail({ to: recipients.join(), subject: /^subject: *(.*)/im.exec(message)?.[1] ?? "" });
        message = undefined;
        reply("250 Queued");
      } else message += `${line}\n`;
    };
    reply("220 stub ESMTP");
    return {
      receive(delivery) {
        if (typeof delivery === "string") return endpoint.close();
        const lines = (input + delivery.toString()).split("\r\n");
        input = lines.pop()!;
        for (const line of lines) readLine(line);
      },
    };
  },
});
