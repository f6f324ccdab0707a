import { formatInstallCommand, isInstalled } from "@fieldbook/installation";
import { readSiteUrl } from "./site-url.ts";

const missing = ["sharp", "dejavu-fonts-ttf"].filter((name) => !isInstalled(name));

/** Whether the build draws link preview images. They need absolute URLs and optional packages. */
export const hasLinkPreviews = (): boolean => readSiteUrl(process.env) !== undefined && missing.length === 0;

/** Returns a notice if only the optional packages keep the build from drawing link previews. */
export const explainMissingPreviews = (): string | undefined =>
  readSiteUrl(process.env) === undefined || missing.length === 0
    ? undefined
    : `Link previews have no images. To add them, run: ${formatInstallCommand(missing)}`;
