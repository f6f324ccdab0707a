import { toPrintable } from "@fieldbook/kernel/printable";
import type { Report } from "./report.ts";

/** Returns a function that formats the findings that it hasn't seen yet. It's brief, because the report has them all. */
export function createAnnouncer(): (report: Report) => string {
  const seen = new Set<string>();
  return ({ findings }) => {
    const lines: string[] = [];
    for (const { key, status, route, summary, causes } of findings) {
      if (status === "accepted" || seen.has(key)) continue;
      seen.add(key);
      const { when, case: id } = causes[0]!;
      lines.push(
        `Found${status === "review" ? " for review" : ""}: ${route} ${summary}`,
        `  When ${when} (--case ${id})`,
      );
    }
    return lines.map((line) => `${toPrintable(line)}\n`).join("");
  };
}
