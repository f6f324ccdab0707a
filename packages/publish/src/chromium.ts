import { formatInstallCommand, getCacheDir, isInstalled, sourceDir } from "@fieldbook/installation";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { copyFile, mkdir, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Browser, BrowserServer, LaunchOptions } from "playwright-core";
import { findInstalledChrome } from "./installed-chrome.ts";

const run = promisify(execFile);
const cacheDir = join(getCacheDir(), "fieldbook");

const canRunBundled = process.platform === "linux" && process.arch === "x64";

/** The browser to use instead of the bundled one, if any. */
const customChromium =
  process.env["FIELDBOOK_CHROMIUM"] ?? (canRunBundled ? undefined : findInstalledChrome(process.platform, process.env));

/** The reason Chromium can't start, for skipping tests, or `undefined` if it can. */
export const whyNoChromium = findProblem();

function findProblem(): string | undefined {
  const browser = customChromium === undefined && canRunBundled ? ["@sparticuz/chromium", "dejavu-fonts-ttf"] : [];
  const missing = ["playwright-core", "pdfjs-dist", ...browser].filter((name) => !isInstalled(name));
  if (missing.length > 0)
    return `the packages that print PDFs aren't installed: run \`${formatInstallCommand(missing)}\``;
  if (customChromium !== undefined || canRunBundled) return undefined;
  return `the bundled Chromium doesn't run on ${process.platform} ${process.arch}: install Chrome or Chromium, or set FIELDBOOK_CHROMIUM to its path`;
}

/**
 * Launches a headless Chromium that depends only on the system C library and can't reach other hosts. The first launch
 * unpacks the browser into the cache directory (2 s, 210 MB).
 */
export async function launchChromium(): Promise<Browser> {
  const { chromium } = await import("playwright-core");
  return chromium.launch(await resolveLaunchOptions());
}

/** Launches a shared browser server. Local processes and threads connect to its `wsEndpoint()`. */
export async function serveChromium(): Promise<BrowserServer> {
  const { chromium } = await import("playwright-core");
  return chromium.launchServer({ ...(await resolveLaunchOptions()), host: "127.0.0.1" });
}

async function resolveLaunchOptions(): Promise<LaunchOptions> {
  if (customChromium !== undefined) return { ...options, executablePath: customChromium };
  const dir = await unpackChromium();
  return {
    ...options,
    executablePath: join(dir, "chromium"),
    env: {
      ...process.env,
      LD_LIBRARY_PATH: join(dir, "al2023", "lib"),
      FONTCONFIG_FILE: join(dir, "fonts.conf"),
    },
  };
}

const options = {
  // The sandbox can't start in a container or chroot, and we only open our own pages.
  chromiumSandbox: false,
  args: [
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-quic",
    "--disable-gpu",
    "--no-first-run",
    "--no-default-browser-check",
    "--no-pings",
    // Block DNS lookups for everything but localhost, including the browser's own.
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
    // Render glyphs and colors identically on every machine.
    "--font-render-hinting=none",
    "--force-color-profile=srgb",
  ],
};

/** Returns the directory of the unpacked browser. Safe to call from concurrent test runs. */
async function unpackChromium(): Promise<string> {
  const dir = join(cacheDir, `chromium-${readPackageVersion()}-dejavu`);
  if (existsSync(dir)) return dir;
  await mkdir(cacheDir, { recursive: true });
  const stagingDir = await mkdtemp(join(cacheDir, "chromium-unfinished-"));
  try {
    await unpackInto(stagingDir);
    await addFonts(join(stagingDir, "fonts"));
    await writeFile(join(stagingDir, "fonts.conf"), buildFontConfig(dir));
    // If another process won the race, use its complete directory and delete ours.
    await rename(stagingDir, dir).catch((error: unknown) => {
      if (!existsSync(dir)) throw error;
    });
  } finally {
    await rm(stagingDir, { recursive: true, force: true });
  }
  return dir;
}

function readPackageVersion(): string {
  const require = createRequire(import.meta.url);
  const main = require.resolve("@sparticuz/chromium");
  const manifest = require(join(dirname(dirname(main)), "package.json")) as { version: string };
  return manifest.version;
}

/**
 * The package unpacks to the system temp directory, and only unpacks its libraries if it detects Amazon Linux 2023.
 * Both come from environment variables, so it runs in a child process.
 */
async function unpackInto(dir: string): Promise<void> {
  const script = `
import chromium from "@sparticuz/chromium";
await chromium.executablePath();`;
  await run(process.execPath, ["--input-type=module", "--eval", script], {
    cwd: sourceDir,
    env: { ...process.env, TMPDIR: dir, AWS_EXECUTION_ENV: "AWS_Lambda_nodejs24.x" },
  });
}

/** Adds DejaVu, because the bundled fonts lack arrows, check marks, and a monospace face. */
async function addFonts(dir: string): Promise<void> {
  const fonts = dirname(fileURLToPath(import.meta.resolve("dejavu-fonts-ttf/package.json")));
  for (const name of ["DejaVuSans", "DejaVuSans-Bold", "DejaVuSansMono", "DejaVuSansMono-Bold"]) {
    await copyFile(join(fonts, "ttf", `${name}.ttf`), join(dir, `${name}.ttf`));
  }
}

/** Allows only these fonts, so layout is identical on every machine. */
function buildFontConfig(dir: string): string {
  return `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "fonts.dtd">
<fontconfig>
  <dir>${join(dir, "fonts")}</dir>
  <alias><family>sans-serif</family><prefer><family>Open Sans</family></prefer></alias>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
  <cachedir>${join(dir, "font-cache")}</cachedir>
</fontconfig>
`;
}
