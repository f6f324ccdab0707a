import { Hono } from "hono";
import { markup } from "../threads/pages/html.ts";
import { page } from "../threads/pages/page.ts";
import type { PageOptions } from "../threads/pages/page.ts";

const howTo = markup`<h1>Are your services ready?</h1>
  <p>This page checks your services against the handbook's checklists. It reads a directory of plain files, which this
    server doesn't have yet.</p>
  <ol>
    <li>Generate the directory from your repository: <code>fieldbook ready init ../shop</code></li>
    <li>Start the handbook with it: <code>FIELDBOOK_READINESS=../shop/fieldbook fieldbook open</code></li>
  </ol>
  <p>An example with six services, from the <a href="/docs/reference/package/#sample-files">sample files</a>: <code>FIELDBOOK_READINESS=editions/beacon-wireless/readiness fieldbook open</code></p>`;

/** Shows setup instructions at `/services/` if no services are configured. */
export function withoutServices(options: PageOptions): Hono {
  const pages = new Hono();
  pages.get(
    "/services/",
    page(options, async ({ show }) => show("Services", howTo)),
  );
  return pages;
}
