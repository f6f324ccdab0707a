/** The program's two help pages: one screen by default, and every command with `--all`. */
import type { Command } from "commander";
import { formatExitCodes } from "./exit-codes.ts";
import { whichTool } from "./which-tool.ts";

/** The commands in the short help, by heading. */
const handbookCommands = {
  "Read it:": ["open", "docs", "publish"],
  "Practice it:": ["rehearse"],
  "Make it your company's:": ["edition", "serve", "data"],
};

const shortExamples = `Examples:
  fieldbook docs the disk is full  # you've been paged: look up the runbook
  fieldbook rehearse redis-full    # fix an outage on real servers
  fieldbook edition new ours       # start a handbook for your team`;

const fullExamples = `Examples:
  # Look up a runbook
  fieldbook docs the disk is full
  # Practice a PostgreSQL failover
  fieldbook rehearse failover
  # Find crashes and races in a Node.js service
  fieldbook probe requests.http
  # See whether your alerts would have caught past incidents
  fieldbook slo backtest payments.yaml --history metrics`;

function formatCommand(program: Command, name: string): string {
  const command = program.commands.find((item) => item.name() === name);
  if (command === undefined) throw new Error(`The short help lists "${name}", which isn't a command.`);
  return `  ${name.padEnd(10)}${command.description()}`;
}

function formatShortHelp(program: Command): string {
  const groups = Object.entries(handbookCommands).map(([heading, names]) =>
    [heading, ...names.map((name) => formatCommand(program, name))].join("\n"),
  );
  const sections = [
    `Usage: fieldbook <command> [options]\n${program.description()}`,
    ...groups,
    `For tools that test your systems or write chapters, run "fieldbook help --all".`,
    shortExamples,
  ];
  return `${sections.join("\n\n")}\n`;
}

/** Replaces the text instead of hiding commands, because hidden ones aren't suggested or completed. */
export function useShortHelp(program: Command): void {
  program.helpInformation = () => formatShortHelp(program);
}

export function useFullHelp(program: Command): void {
  program.addHelpText("after", `\n${whichTool}\n\n${fullExamples}\n${formatExitCodes("")}`);
}
