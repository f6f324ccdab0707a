import { readdirSync, readFileSync } from "node:fs";
import type { Drill, StoredOutcomes } from "./index.ts";
import { readDrill } from "./index.ts";

export const bookUrl = new URL("../../../../book/", import.meta.url);
const read = (name: string): string => readFileSync(new URL(`drills/${name}`, bookUrl), "utf8");

/** The handbook's drills, with their stored outcomes. */
export const bookDrills = readdirSync(new URL("drills", bookUrl))
  .filter((name) => name.endsWith(".drill.yaml"))
  .map((name): readonly [id: string, drill: Drill, stored: StoredOutcomes] => [
    name.replace(".drill.yaml", ""),
    readDrill(read(name), name),
    JSON.parse(read(name.replace(/yaml$/, "json"))) as StoredOutcomes,
  ]);
