/** Preloaded into a release's test run, so that its CLI fixture calls capture.ts. The release's files stay unchanged. */
import { appendFileSync } from "node:fs";
import { registerHooks } from "node:module";

const capture = new URL("capture.ts", import.meta.url).href;
let fixture = "";

registerHooks({
  resolve(specifier, context, nextResolve) {
    const { parentURL = "" } = context;
    if (specifier === "./program.ts" && parentURL.endsWith("/cli/src/main.ts"))
      appendFileSync(process.env["CAPTURE_LOG"]!, `${JSON.stringify({ skipped: "runs as a separate process" })}\n`);
    if (specifier === "./program.ts" && parentURL.endsWith("/cli/src/fieldbook.fixture.ts")) {
      fixture = parentURL;
      return nextResolve(capture, context);
    }
    // capture.ts needs the release's CLI and the release's Vitest, not this checkout's.
    if (parentURL === capture && (specifier === "vitest" || specifier.endsWith("/program.ts")))
      return nextResolve(specifier.replace(/.*\//, "./"), { ...context, parentURL: fixture });
    return nextResolve(specifier, context);
  },
});
