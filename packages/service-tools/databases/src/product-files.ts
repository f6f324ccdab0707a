import { importBundled } from "@fieldbook/installation";
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";

const directory = new URL("products/", import.meta.url);

/** Imports every file in `products/`. */
export const importProductFiles = (): Promise<readonly object[]> =>
  Promise.all(
    readdirSync(directory)
      .filter((name) => /^[\w-]+\.ts$/.test(name))
      .map((name) => new URL(name, directory))
      .map((url) => importBundled(fileURLToPath(url)) ?? (import(url.href) as Promise<object>)),
  );
