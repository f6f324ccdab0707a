import { globSync } from "node:fs";
import { freePort } from "@fieldbook/processes";
import { startDisplay } from "./display.ts";
import { findProgram, timeoutMs } from "./driver.ts";
import type { Browser, Driver, LaunchOptions } from "./driver.ts";

const findMiniBrowser = (): string | undefined => globSync("/usr/{lib/*,libexec}/webkit2gtk-4.*/MiniBrowser")[0];

/** Sends a WebDriver command. */
async function send<Result = void>(url: string, body?: object): Promise<Result> {
  const request = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(timeoutMs) });
  const { value } = (await response.json()) as { readonly value: unknown };
  if (response.ok) return value as Result;
  const { error, message } = value as { readonly error: string; readonly message: string };
  throw new Error(`${error}: ${message}`);
}

async function launch({ supervisor, proxy }: LaunchOptions): Promise<Driver> {
  const port = await freePort();
  const display = await startDisplay(supervisor);
  // Software compositing is cheaper than emulating a GPU.
  const env = { HOME: supervisor.dir, DISPLAY: display.name, NO_AT_BRIDGE: "1", WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  const program = supervisor.start("WebKitWebDriver", ["--host=127.0.0.1", `--port=${port}`], { env });
  const url = `http://127.0.0.1:${port}`;
  await program.waitUntil("WebKitWebDriver is listening", () => send<object>(`${url}/status`));
  const proxyHost = `127.0.0.1:${proxy.port}`;
  const alwaysMatch = {
    // WebDriver can't read the console, so the site also goes through the proxy, which collects its errors.
    proxy: { proxyType: "manual", httpProxy: proxyHost, sslProxy: proxyHost },
    "webkitgtk:browserOptions": { binary: findMiniBrowser(), args: ["--automation"] },
  };
  const { sessionId, capabilities } = await send<{ sessionId: string; capabilities: { browserVersion: string } }>(
    `${url}/session`,
    { capabilities: { alwaysMatch } },
  );
  const session = `${url}/session/${sessionId}`;
  const evaluate = (expression: string): Promise<string> =>
    send(`${session}/execute/sync`, { script: `return ${expression}`, args: [] });
  return {
    version: capabilities.browserVersion,
    navigate: (target) => send(`${session}/url`, { url: target }),
    back: () => send(`${session}/back`, {}),
    evaluate,
    perform: (source) => send(`${session}/actions`, { actions: [source] }),
    async resize(width, height) {
      const toolbar = Number(await evaluate("String(outerHeight - innerHeight)"));
      await send(`${session}/window/rect`, { width, height: height + toolbar });
    },
    // The driver's screenshot command can hang under Xvfb.
    screenshot: () => Promise.resolve(display.capture()),
    takeErrors: () => proxy.takeErrors(),
  };
}

/** WebKitGTK's MiniBrowser, driven over WebDriver. It has Safari's engine, but isn't Safari. */
export const webkit: Browser = {
  title: "WebKitGTK",
  packages: "webkit2gtk-driver xvfb",
  isInstalled: () => [findProgram("WebKitWebDriver"), findProgram("Xvfb"), findMiniBrowser()].every(Boolean),
  launch,
};
