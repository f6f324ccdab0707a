import type { Command } from "commander";
import type { ExitStatus } from "../../command-line.ts";
import { parseInteger } from "../../numbers.ts";
import { serviceNamesHelp } from "../../service-names.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import type { DeliveryOptions } from "./options.ts";
import { skipUnreadHelp } from "../../unread-input.ts";

/** Registers `fieldbook delivery`, which computes the five DORA metrics from Git, deployments, and incidents. */
export function addDelivery(program: Command, terminal: Terminal, _exitStatus: ExitStatus): void {
  program
    .command("delivery")
    .option("--repo <dir>", "the deployed repository", ".")
    .option(
      "--deploys <file...>",
      "deployments from GitHub, GitLab, CDEvents, JSON Lines, or CSV (default: version tags)",
    )
    .option("--incidents <file...>", "incidents from an issue tracker, a paging service, CDEvents, JSON Lines, or CSV")
    .option("--since <date>", "first day of the period (default: the day of the first record; for tags, a year ago)")
    .option("--until <date>", "last day of the period (default: the day of the last record)")
    .option("--service <name>", "count only this service")
    .option("--service-names <names...>", serviceNamesHelp)
    .option("--environment <name>", "the production environment (default: the one named production, prod, or live)")
    .option("--path <dir>", "in a monorepo, count only changes in this directory, such as services/{service}")
    .option("--branch <name>", "the deployed branch (default: the current branch)")
    .option(
      "--tags <pattern>",
      'tags that mark deployments, such as "shop-v*" (repeatable)',
      (pattern: string, previous: readonly string[] | undefined) => [...(previous ?? []), pattern],
    )
    .option("--pre-releases", "count pre-release tags as deployments too")
    .option("--within <hours>", "attribute an incident to a deployment up to this many hours earlier", "24")
    .option("--zone <name>", "time zone for timestamps that have none, such as Europe/Berlin", "UTC")
    .option("--skip-unread", skipUnreadHelp)
    .option("--json", "print all metrics as JSON")
    .option("--markdown", "print Markdown, for a pull request or a wiki")
    .action(async (options: DeliveryOptions) => {
      if (options.json === true && options.markdown === true)
        throw new UserError("Choose one of --json and --markdown.");
      const withinHours = parseInteger("--within", options.within, 1, 24 * 31);
      const [{ prepareReport }, { formatText }, { formatJson, formatMarkdown }] = await Promise.all([
        import("./prepare-report.ts"),
        import("./format-text.ts"),
        import("./formats.ts"),
      ]);
      const report = prepareReport(options, withinHours);
      const write = options.json === true ? formatJson : options.markdown === true ? formatMarkdown : formatText;
      terminal.out(write(report));
    });
}
