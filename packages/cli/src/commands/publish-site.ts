import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assertWritable } from "../files.ts";
import { assertReplaceable, moveIntoPlace } from "../replace-dir.ts";
import { UserError } from "../terminal.ts";
import { buildPages } from "./edition/build-pages.ts";

/** Always rebuilds the site, because an existing build may be stale or from another edition. */
export async function withFreshBuild<Value>(edition: string | undefined, use: (site: string) => Value): Promise<Value> {
  const scratch = mkdtempSync(join(tmpdir(), "fieldbook-pages-"));
  try {
    const site = join(scratch, "site");
    process.stderr.write(await buildPages(edition, site));
    return use(site);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Returns FIELDBOOK_URL without a trailing slash. The build would silently ignore an invalid value. */
export function readPublicUrl(): string | undefined {
  const text = process.env["FIELDBOOK_URL"]?.trim() ?? "";
  if (text === "") return undefined;
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname) {
    throw new UserError(
      "FIELDBOOK_URL: expected the site's URL, such as https://example.org/handbook/, without credentials or a query.",
    );
  }
  return url.href.replace(/\/+$/, "");
}

/** `fieldbook publish site`: builds a static site and moves it into place once it's complete. */
export async function publishSite(edition: string | undefined, output: string, force: boolean): Promise<void> {
  const url = readPublicUrl();
  const inputs = edition ? [edition] : [];
  assertReplaceable(output, inputs);
  assertWritable(output, force);
  const { writeStaticSite } = await import("@fieldbook/publish/static-site");
  const { securityHeaders } = await import("@fieldbook/server/startup");
  await withFreshBuild(edition, (site) => {
    const copy = `${site}-static`;
    writeStaticSite(site, copy, { url, policy: securityHeaders["Content-Security-Policy"] });
    moveIntoPlace(copy, output, inputs);
  });
}
