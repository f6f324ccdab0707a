import { bookDir } from "@fieldbook/book/dir";
import { ContentError, renderFigureFile, renderManual, typeset } from "@fieldbook/content";
import type { PlannedBridge } from "@fieldbook/content/browser";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

function renderFigure({ figure, location }: PlannedBridge): string {
  if (figure === undefined) return "";
  const { file, alt, caption } = figure;
  const path = join(bookDir, file);
  if (!existsSync(path)) {
    throw new ContentError(location, `The file ${file} is missing.`, "Create it, or correct the name.");
  }
  const description = { alt, caption: typeset(caption) };
  return renderFigureFile(readFileSync(path, "utf8"), `book/${file}`, basename(file, ".svg"), description);
}

/**
 * Renders a bridge's paragraph, below its figure if it has one.
 *
 * @throws ContentError if the figure is missing or invalid
 */
export const renderBridge = (bridge: PlannedBridge): string =>
  `<div class="bridge">${renderFigure(bridge)}${renderManual(typeset(bridge.text), (url) => url).html}</div>`;
