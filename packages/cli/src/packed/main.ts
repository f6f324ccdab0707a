#!/usr/bin/env node
/** The npm package's CLI. It includes every command that doesn't need the handbook's sources or server. */
import { groupBy } from "@fieldbook/kernel";
import type { CommandTable } from "../command-line.ts";
import { runCommandLine } from "../command-line.ts";
import { sharedCommands } from "../shared-commands.ts";
import { createOpenCommand } from "../commands/open/open-command.ts";
import { startProgram } from "../start-program.ts";
import { UserError } from "../terminal.ts";
import { cloneCommands } from "./clone-commands.ts";

/** The package can serve a site that's already built. */
const addOpen = createOpenCommand(async () => {
  throw new UserError(
    "This package doesn't include the handbook's pages. Run `npx fieldbook open` in a clone of the repository, or pass a directory with a built site.",
  );
});

const commands: CommandTable = {
  ...sharedCommands,
  open: { says: "Serve a built handbook locally", group: "host", load: () => Promise.resolve(addOpen) },
  ...cloneCommands,
};

// Node 20 doesn't have it.
Map.groupBy ??= (items, getKey) => {
  let index = 0;
  return groupBy(items, (item) => getKey(item, index++));
};

await startProgram((args, terminal) => runCommandLine(commands, args, terminal));
