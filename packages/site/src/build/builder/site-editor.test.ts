import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { SiteEditor } from "./site-editor.ts";
import type { PageAssets } from "./site-jobs.ts";
import type { SiteOutline } from "./site-outline.ts";

it("needs a full build once a page's publish or expiry date has arrived, even if no file was edited", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-site-editor-"));
  const now = vi.spyOn(Date, "now").mockReturnValue(999);
  onTestFinished(() => {
    now.mockRestore();
    rmSync(dir, { recursive: true });
  });
  const book = { edition: { edition: { chain: [] }, outline: { validUntil: 1_000 } } };
  const editor = new SiteEditor({ book } as unknown as SiteOutline, {} as PageAssets);
  expect(await editor.apply(dir, [])).toMatchObject({ warnings: [] });
  now.mockReturnValue(1_000);
  expect(await editor.apply(dir, [])).toBeUndefined();
});
