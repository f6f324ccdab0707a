// The stock incidents that are written in Markdown. They get the same grade as a team's file.
import { bookDir } from "@fieldbook/book/dir";
import { listStockIncidentFiles, loadStockIncident } from "@fieldbook/content/stock-incidents";
import type { FileIncident } from "../../contract/incident.ts";
import { createFileIncident } from "./file-incident.ts";

export const listMarkdownIncidents = (): readonly FileIncident[] =>
  listStockIncidentFiles(bookDir).map((name) => createFileIncident(loadStockIncident(bookDir, name)));
