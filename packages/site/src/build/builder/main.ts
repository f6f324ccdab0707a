// Builds the whole site into the directory that's given as the argument. With `--reuse DIR`, it copies what it can from
// an earlier build. With `--strict`, a warning about an edition's page is an error.
// oxlint-disable-next-line import/no-unassigned-import -- It has to run before the other imports.
import "./set-language.ts";
import { formatWarning } from "@fieldbook/content";
import { failsStrict, formatNotices } from "@fieldbook/content/internal";
import { isUserError, UserError } from "@fieldbook/kernel";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { bundlePageScripts } from "../bundles/bundle-scripts.ts";
import { explainMissingPreviews } from "../data/link-previews.ts";
import { listPageWarnings } from "../data/page-warnings.ts";
import { findPreviousBuild, fingerprintBuild, hashHandbook, readPublishedIds, recordBuild } from "./previous-build.ts";
import { SiteBuild } from "./site-build.ts";
import { prepareContent, readBookForBuild } from "./site-content.ts";
import { listJobs } from "./site-jobs.ts";
import { storeTrees } from "./stored-trees.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { reuse: { type: "string" }, strict: { type: "boolean" } },
});
const [output] = positionals;
if (output === undefined) throw new Error("Pass the output directory, or run: npm run build -w packages/site");
const dir = resolve(output);

try {
  const handbookHash = process.env["FIELDBOOK_EDITION"] ? hashHandbook() : undefined;
  if (handbookHash !== undefined) storeTrees(dir, values.reuse, handbookHash);
  const published = values.reuse === undefined ? undefined : readPublishedIds(values.reuse);
  const [scripts, book] = await Promise.all([bundlePageScripts(), readBookForBuild(published)]);
  const warnings = listPageWarnings(book);
  process.stderr.write(formatNotices(book.edition));
  for (const warning of warnings) process.stderr.write(`${formatWarning(warning)}\n`);
  if (values.strict === true && failsStrict(warnings, book.edition?.edition.company))
    throw new UserError("With --strict, a warning fails the build.");
  const notice = explainMissingPreviews();
  if (notice !== undefined) process.stderr.write(`${notice}\n`);
  const build = new SiteBuild(dir, listJobs({ dir, content: prepareContent(book), scripts }));
  const fingerprint = handbookHash === undefined ? undefined : fingerprintBuild(book, handbookHash);
  const previous = fingerprint && values.reuse && findPreviousBuild(resolve(values.reuse), fingerprint);
  if (previous) build.reuse(previous);
  await build.buildAll();
  if (fingerprint !== undefined) recordBuild(dir, { fingerprint, written: await build.listReusable() });
} catch (error) {
  if (!isUserError(error)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
