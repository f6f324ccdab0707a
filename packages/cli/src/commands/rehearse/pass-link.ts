// `--link`: the link that takes a pass from the terminal to a track's page.
import { formatPassLink, toStockPassName } from "@fieldbook/content/progress";
import type { Pass } from "@fieldbook/content/progress";
import { toPrintable } from "@fieldbook/kernel/printable";
import { incidents } from "@fieldbook/rehearse";
import type { AnyIncident } from "@fieldbook/rehearse";
import type { Environment, ExitCode } from "../../command-line.ts";
import { UserError } from "../../terminal.ts";
import { readEditionIncidents } from "./edition-incidents.ts";
import { print } from "./print.ts";
import type { Output } from "./print.ts";
import type { Progress } from "./progress.ts";
import { listReachableMarkdown } from "./stock-incidents.ts";

/** @throws UserError if it isn't a web page's URL */
export function parseTrackUrl(text: string): string {
  const url = URL.parse(text);
  if (url !== null && ["http:", "https:"].includes(url.protocol)) return url.origin + url.pathname;
  throw new UserError(
    `--link needs the URL of a track's page, as in https://handbook.example.org/tracks/on-call/. Got "${toPrintable(text)}".`,
  );
}

/** @throws UserError before the game starts, if no track could have this incident */
export function assertCanLink({ name, file }: AnyIncident): void {
  if (file === undefined || file.page !== undefined) return;
  throw new UserError(
    `--link only works with a stock incident, or with a page in an edition's pages/ directory. Run this in your edition's directory, or play ${name} without --link.`,
  );
}

function listPasses(incident: AnyIncident, progress: Progress): readonly Pass[] {
  const { file } = incident;
  const name = file?.isStock ? toStockPassName(incident.name) : (file?.page?.name ?? incident.name);
  return [...progress.listDays(incident)].map(([variation, day]) => ({ incident: name, variation, day }));
}

/** Returns the link for the variation that was just passed, if the player asked for one. */
export function createPassLink(
  trackUrl: string | undefined,
  incident: AnyIncident,
  variation: string,
  progress: Progress,
): string | undefined {
  const passes = listPasses(incident, progress).filter((pass) => pass.variation === variation);
  return trackUrl === undefined || passes.length === 0 ? undefined : formatPassLink(trackUrl, passes);
}

/** The link has a line to itself, so that it can be clicked or copied. */
export const formatLinkLines = (link: string | undefined): readonly string[] =>
  link === undefined ? [] : ["", "To add this pass to your track, open:", link];

/**
 * Prints one link with every pass that's saved on this machine.
 *
 * @throws UserError if there are none
 */
export function printSavedPasses(
  trackUrl: string,
  output: Output & { readonly progress: Progress },
  environment: Environment,
): ExitCode {
  const { own, warning } = readEditionIncidents(environment);
  if (warning !== undefined) output.terminal.err(`Warning: ${warning}\n`);
  const playable = [...own.flatMap(({ incident }) => incident ?? []), ...incidents, ...listReachableMarkdown(own)];
  const passes = playable.flatMap((incident) => listPasses(incident, output.progress));
  if (passes.length === 0) {
    throw new UserError(
      "No passes are saved on this machine. To play, name an incident too. For a pass at your edition's own incident, run this in its directory.",
    );
  }
  const link = formatPassLink(trackUrl, passes);
  print(output, { link, passes }, `To add your passes to your track, open:\n${link}`);
  return 0;
}
