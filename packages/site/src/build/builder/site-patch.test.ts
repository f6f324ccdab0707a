import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { linkSite, linkUpdate } from "./link-site.ts";
import { SitePatch } from "./site-patch.ts";

const original = { "edited.md": "Old text.", "removed.json": "Old text.", "other.md": "It stays." };

const readSite = (dir: string) =>
  Object.fromEntries(readdirSync(dir).map((name) => [name, readFileSync(join(dir, name), "utf8")]));

it("leaves the served copy alone while the spare is patched, and then brings it up to date", () => {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-patch-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [served, spare] = [join(root, "served"), join(root, "spare")];
  mkdirSync(served);
  for (const [name, text] of Object.entries(original)) writeFileSync(join(served, name), text);
  linkSite(served, spare);
  const patch = new SitePatch(spare);
  patch.replace("edited.md", "Old", "New");
  patch.set("added.json", "New text.");
  patch.remove("removed.json");
  expect(() => patch.replace("other.md", "Old", "New")).toThrow("exactly one copy");
  const update = patch.save();
  const patched = { "edited.md": "New text.", "added.json": "New text.", "other.md": "It stays." };
  expect([readSite(served), readSite(spare)]).toEqual([original, patched]);
  linkUpdate(spare, served, update);
  expect(readSite(served)).toEqual(patched);
});
