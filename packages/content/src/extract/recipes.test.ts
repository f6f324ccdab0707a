import { expect, it } from "vitest";
import { assemble, findChapter, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { listRecipes } from "./recipes.ts";

useEdition();

it("publishes an edition's recipe as plain text if a browser would run it", () => {
  const documents = ["a.html", "b.HTM", "c.xhtml", "d.shtml", "e.svg", "f.xml", "g.xsl", "h.rss", "i.xslt"];
  const others = ["j.yaml", "k.mjs", "restore", "xml.sh"];
  const files = [...documents, ...others];
  writeEdition("pages: [{ add: operate/ours, why: w }]", {
    "pages/operate/ours.md": files.map((file) => `::recipe[A file.]{file="${file}" untested="New."}`).join("\n\n"),
    ...Object.fromEntries(files.map((file) => [`pages/operate/recipes/ours/${file}`, file])),
  });
  expect(listRecipes(findChapter(assemble(), "operate/ours")!).map(({ url }) => url)).toEqual(
    [...documents.map((file) => `${file}.txt`), ...others].map((name) => `/recipes/operate/ours/${name}`),
  );
});
