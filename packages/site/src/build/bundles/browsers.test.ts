import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { browsers } from "./bundler.ts";

it.each(["README.md", "docs/reference/package.md"])("%s states the oldest supported browsers", (file) => {
  const text = readFileSync(new URL(`../../../../../${file}`, import.meta.url), "utf8");
  const { chrome, firefox, safari } = browsers;
  expect(text).toContain(` ${chrome[0]}, Firefox ${firefox[0]}, or Safari ${safari.join(".")}`);
});
