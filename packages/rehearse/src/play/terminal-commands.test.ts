import type { TimelineCommand } from "@fieldbook/content/runbook-steps";
import { expect, it } from "vitest";
import { TerminalCommands } from "./terminal-commands.ts";

const mark = (entry: string): string => `\u001B]7770;${Buffer.from(entry).toString("base64")}\u0007`;

const session = [
  ["", "app$ ssh db1\r\n"],
  ["    1  ssh db1\n", ""],
  ["", "db1$ "],
  ["    1  echo 'é\n2'\n", "\u001B[1mé\u001B[0m\r\n10%\r99x\b%"],
  ["    2  vim\n", "\u001B[?1049h~\r\n~\u001B[?1049l"],
  ["    3  exit\n", "exit\r\n"],
] as const;

it("finds commands and removes their markers, however the output is split", () => {
  const bytes = Buffer.from(session.map(([entry, output]) => mark(entry) + output).join(""));
  for (let size = 1; size <= bytes.length; size++) {
    const commands: TimelineCommand[] = [];
    const reader = new TerminalCommands((command) => commands.push(command));
    const shown: Buffer[] = [];
    for (let start = 0; start < bytes.length; start += size)
      shown.push(reader.read(bytes.subarray(start, start + size), 7));
    reader.finishCommand();
    expect(Buffer.concat(shown).toString()).toBe(session.map(([, output]) => output).join(""));
    expect(commands).toEqual([
      { at: 7, text: "ssh db1", output: "" },
      { at: 7, text: "echo 'é\n2'", output: "é\n99%" },
      { at: 7, text: "vim", output: "" },
    ]);
  }
});

it("passes on binary output, and a marker that Ctrl-C cut short", () => {
  const bytes = Buffer.from("\u00FF\u0000\u00C3\u001B]7770;YWJj^C", "latin1");
  expect(new TerminalCommands(() => undefined).read(bytes, 0)).toEqual(bytes);
});
