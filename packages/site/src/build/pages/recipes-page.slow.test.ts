import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook } from "@fieldbook/content";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { buildRecipesPage, collectRecipeFiles } from "./recipes-page.ts";

it("lists and publishes every file in a recipes directory, unchanged", () => {
  const book = assembleBook(bookDir, claims);
  const files = collectRecipeFiles(book);
  const { html } = buildRecipesPage(book);
  const paths = globSync("*/recipes/*/*", { cwd: bookDir }).filter((path) => !path.endsWith("/retired.yaml"));
  expect(paths.length).toBeGreaterThan(0);
  for (const path of paths) {
    const published = `recipes/${path.replace("/recipes/", "/")}`;
    expect(files[published], path).toBe(readFileSync(join(bookDir, path), "utf8"));
    expect(html).toContain(`href="/${published}" download`);
  }
});

it("publishes a notice at a retired recipe's URL", () => {
  expect(collectRecipeFiles({ parts: [] })["recipes/change/architecture-teams/cutover.sh"]).toContain(
    "is retired and does nothing",
  );
});
