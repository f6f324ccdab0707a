export interface Mail {
  readonly to: string;
  readonly subject: string;
}

export const smtpHost = "smtp";
export const smtpPorts: readonly number[] = [25, 465, 587, 1025, 2525];

const replies: Readonly<Record<string, string>> = {
  EHLO: "250-stub\r\n250 AUTH PLAIN",
  AUTH: "235 Accepted",
  STARTTLS: "220 Ready",
  DATA: "354 Continue",
  QUIT: "221 Bye",
};

/** Whether a client's bytes complete a message. */
export const endsMail = (text: string): boolean => /(^|\n)\.\r\n$/.test(text);

/** Greets a client as a mail server that accepts every message. It returns the function that reads the client's input. */
export function openMailSession(write: (text: string) => void, onMail: (mail: Mail) => void): (text: string) => void {
  const reply = (text: string): void => write(`${text}\r\n`);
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
  return (text) => {
    const lines = (input + text).split("\r\n");
    input = lines.pop()!;
    for (const line of lines) readLine(line);
  };
}
