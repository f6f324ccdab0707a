import type { AnyIncident } from "../contract/incident.ts";
import { formatRichText } from "./format-rich-text.ts";
import { fillLines, maxWidth, wrap } from "../text/wrap.ts";

/** Draws the hosts, with the facts about them underneath. */
export function formatHosts({ roles, notes }: AnyIncident, width: number): string {
  const nameWidth = Math.max(...Object.keys(roles).map((host) => host.length));
  const rows = Object.entries(roles).map(([host, role]) => {
    const words = [...role.split(" "), ...(host === "app" ? ["  <- you are here"] : [])];
    return fillLines(words, " ", width, `  ${host.padEnd(nameWidth)}  `);
  });
  return [...rows, ...(notes === "" ? [] : [wrap(notes, width, "  ")])].join("\n");
}

/** It's the same for every complication, so that it gives none of them away. */
export function formatBriefing(incident: AnyIncident, width = maxWidth): string {
  const commands = [
    [incident.firstCommand, `tail ${incident.requestLog ?? "/var/log/shop.log"}`],
    ["ssh HOST (from app)", "cloud status|stop|start|reboot|grow HOST", "systemctl list-units"],
    ...(incident.file === undefined ? [] : [["cloud console HOST (without its network)", "cloud dns [NAME HOST]"]]),
    ["help (this text)", "hint", "status (recent requests)", "exit (for your grade)"],
  ];
  return [
    incident.file === undefined
      ? wrap(incident.alert, width, "PAGE  ")
      : formatRichText(incident.file.richText.alert, width, "PAGE  "),
    ...(incident.file?.briefing === undefined ? [] : [formatRichText(incident.file.briefing, width)]),
    formatHosts(incident, width),
    wrap(`You're done when ${incident.goal}`, width),
    commands.map((row) => fillLines(row, "    ", width, "  ")).join("\n"),
  ].join("\n\n");
}
