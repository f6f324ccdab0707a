import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { createUser, startSite } from "./site.fixture.ts";

const { dir } = useTempDir();

/** Saves copies of two sites, and then makes the first one return a status. Only a 3xx makes `Location` a redirect. */
async function failWith(status: number, settings = {}) {
  const [site, bystander, user] = [await startSite(), await startSite(), createUser(dir, settings)];
  for (const { url } of [site, bystander]) await user.docs(url);
  site.respond = (response) => response.writeHead(status, { Location: `${bystander.url}sign-in` }).end();
  const result = await user.docs(site.url, "retry");
  expect(existsSync(user.locateCopy(bystander.url))).toBe(true);
  return { ...result, site, hasCopy: existsSync(user.locateCopy(site.url)) };
}

it.each([401, 403])("deletes the copy when %i denies access", async (status) => {
  expect(await failWith(status)).toMatchObject({ code: 2, out: "", hasCopy: false });
});

it("deletes the copy when FIELDBOOK_TOKEN was sent and rejected", async () => {
  const [site, bystander] = [await startSite(), await startSite()];
  const user = createUser(dir, { FIELDBOOK_TOKEN: "revoked", FIELDBOOK_DOCS: site.url });
  for (const { url } of [site, bystander]) await user.docs(url);
  site.respond = (response) => response.writeHead(401).end();
  expect(await user.docs(site.url, "retry")).toMatchObject({ code: 2, out: "" });
  expect([site, bystander].map(({ url }) => existsSync(user.locateCopy(url)))).toEqual([false, true]);
});

it.each([301, 302, 303, 307, 308])("prints the copy after a %i, and says where it redirects", async (status) => {
  const { code, out, hasCopy } = await failWith(status);
  expect([code, hasCopy]).toEqual([0, true]);
  expect(out).toMatch(/^Warning: using a saved copy.*redirects to \S+sign-in.*twice/s);
});

it.each([404, 407, 408, 429, 500, 502, 504])("prints the copy after a %i", async (status) => {
  const { code, out } = await failWith(status);
  expect([code, out]).toEqual([0, expect.stringMatching(/^Warning: using a saved copy.*twice/s)]);
});

it("prints the copy after a 3xx that doesn't lead anywhere", async () => {
  const [site, user] = [await startSite(), createUser(dir)];
  await user.docs(site.url);
  site.respond = (response) => response.writeHead(300).end();
  expect(await user.docs(site.url, "retry")).toMatchObject({ code: 0 });
});

it.each([
  [401, {}],
  [401, { FIELDBOOK_DOCS: "https://other.example/" }],
  [403, {}],
])("explains a withheld token after %i, and keeps the copy: %j", async (status, settings) => {
  const { site, err, ...result } = await failWith(status, { FIELDBOOK_TOKEN: "secret", ...settings });
  expect(result).toEqual({ code: 2, out: "", hasCopy: true });
  expect(err).toContain(`FIELDBOOK_DOCS=${site.url}`);
  expect(JSON.stringify([err, site.requests])).not.toContain("secret");
});
