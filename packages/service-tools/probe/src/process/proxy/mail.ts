import type { Socket } from "node:net";
import { openMailSession, smtpHost } from "../../outside/smtp.ts";
import type { Mail } from "../../outside/smtp.ts";
import { Link } from "./link.ts";
import type { Wire } from "./wire.ts";

const outgoing = { to: smtpHost, commits: 0, text: "(email)", decoded: { kind: "mail", isWrite: true } } as const;

/** Serves one SMTP connection. The end of each message is a call. */
export function acceptMail(wire: Wire, sender: string, socket: Socket, record: (mail: Mail) => void): void {
  const link = new Link(sender, smtpHost, (isReset) =>
    isReset && !socket.destroyed ? socket.resetAndDestroy() : socket.destroy(),
  );
  let queue = Promise.resolve();
  let finished: Mail | undefined;
  const reply = (text: string): void => {
    const [mail, deliver] = [finished, () => void socket.write(text)];
    finished = undefined;
    queue = queue.then(() =>
      mail ? wire.carry(link, outgoing, { send: async () => record(mail), deliver }) : deliver(),
    );
  };
  const read = openMailSession(reply, (mail) => (finished = mail));
  wire.links.add(link);
  socket.setEncoding("utf8").on("data", (text: string) => {
    wire.activity++;
    read(text);
  });
  socket.on("close", () => {
    wire.reportAbandoned(link);
    wire.links.delete(link);
  });
}
