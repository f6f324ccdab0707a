import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connectBidi } from "./bidi.ts";
import { findProgram } from "./driver.ts";
import type { Browser, Driver, LaunchOptions } from "./driver.ts";

type Evaluation =
  | { readonly type: "success"; readonly result: { readonly value: string } }
  | { readonly type: "exception"; readonly exceptionDetails: { readonly text: string } };

const findFirefox = (): string | undefined => findProgram("firefox-esr", "firefox");

function formatPreferences({ siteHost, proxy }: LaunchOptions): string {
  const preferences = {
    "network.proxy.type": 1,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": proxy.port,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": proxy.port,
    "network.proxy.no_proxies_on": siteHost,
    "network.proxy.allow_hijacking_localhost": true,
    // By default, Firefox's own services go around a proxy that rejects them.
    "network.proxy.allow_bypass": false,
    "network.proxy.failover_direct": false,
    "network.dns.disabled": true,
    "network.trr.mode": 5,
    // Remote control turns off most background services, but not these.
    "services.settings.server": "data:,#remote-settings-dummy/v1",
    "browser.region.network.url": "",
    "datareporting.usage.uploadEnabled": false,
    "media.gmp-manager.updateEnabled": false,
  };
  return Object.entries(preferences)
    .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
    .join("");
}

async function launch(options: LaunchOptions): Promise<Driver> {
  const { supervisor } = options;
  const profile = supervisor.makeDir("profile");
  writeFileSync(join(profile, "user.js"), formatPreferences(options));
  const args = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0", "about:blank"];
  const env = { HOME: supervisor.dir, MOZ_CRASHREPORTER_DISABLE: "1", MOZ_DISABLE_NONLOCAL_CONNECTIONS: "1" };
  const program = supervisor.start(findFirefox()!, args, { env });
  const url = await program.waitUntil("Firefox is listening", () => /listening on (ws:\S+)\s/.exec(program.log())?.[1]);
  const errors: string[] = [];
  const send = await connectBidi(`${url}/session`, (_method, params) => {
    const { level, text } = params as { readonly level: string; readonly text: string };
    if (level === "error") errors.push(text);
  });
  const session = await send<{ capabilities: { browserVersion: string } }>("session.new", { capabilities: {} });
  await send("session.subscribe", { events: ["log.entryAdded"] });
  const { context } = await send<{ context: string }>("browsingContext.create", { type: "tab" });
  return {
    version: session.capabilities.browserVersion,
    navigate: (target) => send("browsingContext.navigate", { context, url: target, wait: "complete" }),
    back: () => send("browsingContext.traverseHistory", { context, delta: -1 }),
    async evaluate(expression) {
      const outcome = await send<Evaluation>("script.evaluate", {
        expression,
        target: { context },
        awaitPromise: true,
      });
      if (outcome.type === "exception") throw new Error(outcome.exceptionDetails.text);
      return outcome.result.value;
    },
    perform: (source) => send("input.performActions", { context, actions: [source] }),
    resize: (width, height) => send("browsingContext.setViewport", { context, viewport: { width, height } }),
    async screenshot() {
      const { data } = await send<{ data: string }>("browsingContext.captureScreenshot", { context });
      return Buffer.from(data, "base64");
    },
    takeErrors: () => errors.splice(0),
  };
}

/** Headless Firefox, driven over WebDriver BiDi. */
export const firefox: Browser = {
  title: "Firefox",
  packages: "firefox-esr",
  isInstalled: () => findFirefox() !== undefined,
  launch,
};
