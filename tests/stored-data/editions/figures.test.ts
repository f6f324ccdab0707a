import { bookDir } from "@fieldbook/book/dir";
import { existsSync, globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, it } from "vitest";
import type { ReleasedBook } from "./record.ts";

/** The figures that releases up to 0.8.0 deleted. */
const deleted = ["operate/figures/downtime-by-fix.svg", "robust/figures/load-test-second-half.svg"];

it("keeps every released figure, because an edition can still show one that the book no longer uses", () => {
  const figures = globSync(join(import.meta.dirname, "*.br")).flatMap((file) => {
    const { chapters } = JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) as ReleasedBook;
    return chapters.flatMap(({ id, markdown }) =>
      [...markdown.matchAll(/\]\((figures\/[\w-]+\.svg)/g)].map(([, path]) => `${posix.dirname(id)}/${path!}`),
    );
  });
  expect(new Set(figures.filter((path) => !existsSync(join(bookDir, path))))).toEqual(new Set(deleted));
});
