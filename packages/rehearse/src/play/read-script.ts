import { readFileSync } from "node:fs";

export const readScript = (name: string): string =>
  readFileSync(new URL(`scripts/${name}.sh`, import.meta.url), "utf8");
