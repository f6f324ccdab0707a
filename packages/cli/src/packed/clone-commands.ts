/** The package's versions of the commands that need a clone. Each one prints the steps to run it from there. */
import { release } from "@fieldbook/lab/release";
import type { Command } from "commander";
import type { AddCommand, CommandTable } from "../command-line.ts";
import { addEditionNew } from "../commands/edition/edition-new.ts";
import { UserError } from "../terminal.ts";
import { formatCloneSteps } from "./clone-steps.ts";
import { repositoryUrl } from "./repository.ts";

const sources = "the handbook's sources";
const inContainer = new Set(["verify", "data"]);

/** Makes a command accept any arguments, and respond with the steps. */
function requireClone(command: Command, requirement: string): Command {
  const name = command.name();
  const alternatives = `a clone of the repository${inContainer.has(name) ? ", or the container" : ""}`;
  return command
    .allowUnknownOption()
    .allowExcessArguments()
    .action(() => {
      const steps = formatCloneSteps([name, ...command.args], release, repositoryUrl);
      throw new UserError(
        `This command needs ${requirement}, which the package doesn't include. Use ${alternatives}.\n${steps}`,
      );
    });
}

function loadStub(name: string, requirement: string): () => Promise<AddCommand> {
  const add: AddCommand = (program) => void requireClone(program.command(name), requirement).helpOption(false);
  return () => Promise.resolve(add);
}

const addEdition: AddCommand = (program, terminal) => {
  const edition = program.command("edition");
  // A subcommand inherits its parent's settings when it's added, and `new` must still reject extra arguments.
  addEditionNew(edition, terminal);
  requireClone(edition, sources).addHelpText(
    "after",
    "\npin, blocks, status, verify, and build need a clone. Run one to see the steps.",
  );
};

const hidden = { says: undefined, group: "other" } as const;

export const cloneCommands: CommandTable = {
  edition: {
    says: "Create your organization's custom edition (building it needs a clone)",
    group: "author",
    load: () => Promise.resolve(addEdition),
  },
  publish: { ...hidden, load: loadStub("publish", `${sources} and build tools`) },
  verify: { ...hidden, load: loadStub("verify", "the handbook's claims with their evidence") },
  doctor: { ...hidden, load: loadStub("doctor", sources) },
  new: { ...hidden, load: loadStub("new", sources) },
  propose: { ...hidden, load: loadStub("propose", sources) },
  data: { ...hidden, load: loadStub("data", "the handbook's server") },
};
