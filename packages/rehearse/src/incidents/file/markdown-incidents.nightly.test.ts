import { loadControls } from "../../testing/results.ts";
import { testControls } from "./markdown-incidents.fixture.ts";
import { listMarkdownIncidents } from "./markdown-incidents.ts";
import { listOwnArchives } from "./own-archives.ts";

// An incident with an archive has its own test, which builds a substitute for the download.
for (const incident of listMarkdownIncidents().filter(({ file }) => listOwnArchives(file).length === 0)) {
  testControls(incident, await loadControls(incident));
}
