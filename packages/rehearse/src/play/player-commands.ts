import { once } from "node:events";
import { createInterface } from "node:readline";
import { writeFile } from "../sandbox/write-file.ts";
import { RehearsalError } from "../sandbox/sandbox.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { readScript } from "./read-script.ts";

/** Every host shares this directory. */
const dir = "/usr/local/lib/rehearsal";

/** Installs `help`, `hint`, `status`, and the prompt on every host. They print what these functions return. */
export async function installPlayerCommands(
  sandbox: Sandbox,
  commands: Readonly<Record<"help" | "hint" | "status" | "prompt", () => string>>,
): Promise<void> {
  await sandbox.must(`mkdir -p ${dir}
    mkfifo ${dir}/requests
    ${["ask", "bashrc", "relay"].map((name) => writeFile(`${dir}/${name}`, readScript(name))).join("\n")}
    chmod +x ${dir}/ask
    for link in /usr/local/bin/{help,hint,status} ${dir}/prompt; do ln -s ${dir}/ask $link; done
    shopt -s nullglob
    for etc in /etc /.hosts/*/etc; do echo '. ${dir}/bashrc' >> $etc/bash.bashrc; done`);
  const relay = sandbox.spawn(["bash", "--norc", `${dir}/relay`], ["pipe", "pipe", "ignore"]);
  // If the player kills the relay, each command reports that it got no reply.
  relay.stdin!.on("error", () => relay.stdin!.destroy());
  const lines = createInterface(relay.stdout!);
  const [ready] = (await Promise.race([once(lines, "line"), once(lines, "close")])) as [string?];
  if (ready === undefined) throw new RehearsalError("The rehearsal's hint and status commands didn't start.");
  const byName = new Map(Object.entries(commands));
  lines.on("line", (name) => relay.stdin!.write(`${byName.get(name)?.() ?? `Unknown command "${name}".`}\0`));
}
