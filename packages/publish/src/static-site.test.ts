import fc from "fast-check";
import { expect, it } from "vitest";
import { toStaticPage } from "./static-site.ts";

it("resolves every link to the same target under any prefix", () => {
  const dir = fc.array(fc.constantFrom("docs/", "lab/", "a/"), { maxLength: 3 }).map((parts) => parts.join(""));
  const end = fc.constantFrom("", "lab", "a.js", "#x/y", "?next=/a/#b");
  const property = fc.property(dir, dir, dir, end, (prefix, from, to, rest) => {
    const [, href = ""] = toStaticPage(`${from}index.html`, `<a href="/${to}${rest}">`, {}).split('"');
    const root = `https://example.org/${prefix}`;
    expect(new URL(href, `${root}${from}?lens=manager`).href).toBe(root + to + rest);
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});

it.each([
  '<code>&lt;a href="/lab/"></code>',
  '<script type="application/json">["<a href="/lab/">"]</script>',
  '<a href="//example.org/" data-href="/lab/">',
  '<!-- <a href="/lab/"> -->',
  '<textarea><a href="/lab/"></textarea>',
  `<a title=' href="/lab/"'>`,
])("leaves %s alone", (html) => {
  expect(toStaticPage("a/index.html", html, {})).toBe(html);
});

it("converts redirects, scripts, and tags with a bracket in an attribute", () => {
  const html = '<meta content="0; url=/b/"><script src="/b.js"></script><a title="1 > 0" href="/b/">';
  expect(toStaticPage("a/index.html", html, {})).toBe(html.replaceAll("/b", "../b"));
});

it.each([
  '<template><a href="/b/">x</a></template>',
  '<noscript><a href="/b/">x</a></noscript>',
  '<svg><a href="/b/"><use xlink:href="/b.svg"/></a></svg>',
  '<p><a href="/b/?x=1&amp;y=2">left open<p>across blocks',
])("converts the URLs in %s", (html) => {
  expect(toStaticPage("a/index.html", html, {})).toBe(html.replaceAll('"/b', '"../b'));
});

it("adds the policy and the script after the charset, and removes links to the server", () => {
  const html = '<meta charset="utf-8"><body><noscript data-needs-server><a href="/threads/">x</a></noscript><p>Text';
  expect(toStaticPage("a/index.html", html, { policy: "default-src 'self'; frame-ancestors 'none'" })).toBe(
    `<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="default-src 'self'"><script src="../static-site.js"></script><body><p>Text`,
  );
});

it("uses absolute URLs on the 404 page", () => {
  const url = "https://example.org/handbook";
  expect(toStaticPage("404.html", '<a href="/lab/">', { url })).toBe(`<a href="${url}/lab/">`);
});
