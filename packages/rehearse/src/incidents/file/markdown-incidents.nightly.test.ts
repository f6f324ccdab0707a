import { listVariations } from "@fieldbook/content/incident-file";
import { loadControls } from "../../testing/results.ts";
import { testControls } from "./markdown-incidents.fixture.ts";
import { listMarkdownIncidents } from "./markdown-incidents.ts";
import { listOwnArchives } from "./own-archives.ts";

// An incident with an archive has its own test, which builds a substitute for the download.
for (const incident of listMarkdownIncidents().filter(({ file }) => listOwnArchives(file).length === 0)) {
  const lastHints = listVariations(incident.file).map(({ variation, hints }) => ({
    name: `following the last hint for ${variation}`,
    complication: variation!,
    fails: [],
    script: hints.at(-1)!.commands.join("\n"),
  }));
  testControls(incident, [...(await loadControls(incident)), ...lastHints]);
}
