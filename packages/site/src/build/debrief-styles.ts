import { readFileSync } from "node:fs";

const readAsset = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));

const embedFont = (family: string, file: string): string =>
  `@font-face { font-family: "${family}"; font-weight: 200 900; src: url("data:font/woff2;base64,${readAsset(`../shared/fonts/${file}`).toString("base64")}"); }`;

/** Returns the CSS for a rehearsal's standalone debrief, including its fonts. */
export const readDebriefStyles = (): string =>
  [
    embedFont("Source Serif 4", "serif.woff2"),
    embedFont("Source Sans 3", "sans.woff2"),
    readAsset("../shared/styles/tokens.css").toString(),
    readAsset("../features/rehearsal/timeline.css").toString(),
    readAsset("../features/rehearsal/debrief.css").toString(),
  ].join("\n");
