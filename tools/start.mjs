// npm start: installs missing dependencies and serves the site on loopback, rebuilding it if it changed.
import { prepare } from "./install/install.mjs";
import { checkPort, choosePort } from "./serving/port.mjs";
import { onRequestProgram, runServerProgram, serverProgram } from "./serving/server.mjs";
import { buildSiteIfStale, hasEarlierEdition, isSiteBuilt, siteDir } from "./serving/site.mjs";
import { runCommand, UserError } from "./shared/user-error.mjs";

/** A mistake in an edition must not take its site down. @param {unknown} error */
function keepEarlierSite(error) {
  if (!(error instanceof UserError)) throw error;
  process.stderr.write(`${error.message}\nServing the previous build instead.\n`);
}

await runCommand(async () => {
  const port = choosePort(process.argv.slice(2), process.env["PORT"]);
  await checkPort(port);
  await prepare({ servingOnly: true });
  if (hasEarlierEdition()) await buildSiteIfStale().catch(keepEarlierSite);
  // A team server only serves a complete build.
  else if (process.env["FIELDBOOK_ACCOUNTS"]?.trim() === "on") await buildSiteIfStale();
  else if (!isSiteBuilt()) return runServerProgram([onRequestProgram, "build", String(port)]);
  return runServerProgram([serverProgram, "--folder", siteDir, "--port", String(port)]);
});
