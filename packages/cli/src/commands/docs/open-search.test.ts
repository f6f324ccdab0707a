import { indexEntries, listSearchEntries } from "@fieldbook/content/browser";
import { existsSync, readFileSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { encodeIndex, locateShippedIndex, readSiteTexts } from "./index-file.ts";
import { openSearch } from "./open-search.ts";
import { identifyIndexer } from "./own-docs.ts";
import { createDocs, createUser, startSite } from "./site.fixture.ts";

const { dir, writeTempFile } = useTempDir();

function writeSite(advice: string): string {
  writeTempFile("site/retries.md", `# Retries\n\nRetry ${advice}.\n`);
  return dirname(writeTempFile("site/llms.txt", "# Ours\n\n- [Retries](retries.md)\n"));
}

it("reuses an index until it's damaged or a page changes", async () => {
  const [site, { docs, locateIndex }] = [writeSite("twice"), createUser(dir)];
  const first = await docs(site, "retry");
  const { ino, size } = statSync(locateIndex(site));
  expect(await docs(site, "retry")).toEqual(first);
  expect(statSync(locateIndex(site)).ino).toBe(ino);
  truncateSync(locateIndex(site), size - 1);
  expect(await docs(site, "retry")).toEqual(first);
  expect(statSync(locateIndex(site)).size).toBe(size);
  writeSite("later");
  expect((await docs(site, "later")).out).toContain("Retry later.");
});

it("answers as usual if it can't store the index", async () => {
  const site = writeSite("twice");
  const { docs } = createUser(dir, { XDG_CACHE_HOME: writeTempFile("not-a-directory", "") });
  expect(await docs(site, "retry")).toEqual({ code: 0, out: expect.stringContaining("twice") as string, err: "" });
});

it.each([401, 403])("keeps an index private, and deletes only that site's after a %i", async (status) => {
  const [site, bystander, { docs, locateIndex }] = [await startSite(), await startSite(), createUser(dir)];
  for (const { url } of [site, bystander]) await docs(url, "retry");
  const file = locateIndex(site.url);
  expect([file, dirname(file)].map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o700]);
  const bystanderIndex = readFileSync(locateIndex(bystander.url));
  site.respond = (response) => response.writeHead(status).end();
  expect(await docs(site.url, "retry")).toMatchObject({ code: 2, out: "" });
  expect(existsSync(file)).toBe(false);
  expect(readFileSync(locateIndex(bystander.url))).toEqual(bystanderIndex);
});

it("doesn't use or replace a package's damaged index", () => {
  const indexFile = { ...locateShippedIndex(join(dir, "package")), path: writeTempFile("package/index", "damaged") };
  expect(openSearch({ ...createDocs("twice"), indexFile }).search("twice")).toHaveLength(1);
  expect(readFileSync(indexFile.path, "utf8")).toBe("damaged");
});

it("uses a package's index only if this version built it", () => {
  const docs = createDocs("twice");
  // The index has a word that the pages lack, so a hit shows that it wasn't rebuilt.
  const index = indexEntries(listSearchEntries(createDocs("later").pages));
  writeTempFile("shipped/site/stock-text.1.json", JSON.stringify(index.texts));
  const siteIndexDir = join(dir, "shipped", "site");
  const indexFile = { kind: "shipped", path: join(dir, "shipped", "index"), siteIndexDir } as const;
  const searchIndexFrom = (indexer: string) => {
    const inputs = { indexer, pages: docs.pages, siteTexts: readSiteTexts(siteIndexDir) };
    writeFileSync(indexFile.path, encodeIndex(index, inputs, "fast"));
    return openSearch({ ...docs, indexFile }).search("later");
  };
  expect(searchIndexFrom(identifyIndexer())).toHaveLength(1);
  expect(searchIndexFrom("0.1.0")).toEqual([]);
});
