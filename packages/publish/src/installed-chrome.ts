import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join } from "node:path";

const macApps = ["Google Chrome", "Chromium", "Microsoft Edge"];

const commands = ["google-chrome", "google-chrome-stable", "chromium", "chromium-browser", "microsoft-edge"];

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Returns the path of an installed Chrome, Chromium, or Edge, looking in macOS's application folders and on PATH. */
export function findInstalledChrome(
  platform: NodeJS.Platform,
  { HOME: home, PATH: path = "" }: NodeJS.ProcessEnv,
): string | undefined {
  const appDirs = platform === "darwin" ? [...(home ? [join(home, "Applications")] : []), "/Applications"] : [];
  const pathDirs = path.split(delimiter).filter((dir) => dir !== "");
  return [
    ...macApps.flatMap((app) => appDirs.map((dir) => join(dir, `${app}.app`, "Contents", "MacOS", app))),
    ...commands.flatMap((command) => pathDirs.map((dir) => join(dir, command))),
  ].find(isExecutable);
}
