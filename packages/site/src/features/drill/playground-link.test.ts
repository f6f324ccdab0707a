import { bookDir } from "@fieldbook/book/dir";
import { isDeviceDrill } from "@fieldbook/drills";
import { readServiceGraph } from "@fieldbook/load";
import { expect, test } from "vitest";
import { listDrills } from "../../build/data/drill-files.ts";
import { decodeLink } from "../playground/link.ts";
import { buildPlaygroundUrl } from "./playground-link.ts";

test("every variant of every drill opens in the playground, except for a device fleet", async () => {
  const drills = listDrills(bookDir).flatMap(({ drill }) => [drill, ...drill.variants]);
  expect(drills.length).toBeGreaterThan(12);
  for (const drill of drills) {
    const url = await buildPlaygroundUrl(drill);
    expect(url === undefined, drill.name).toBe(isDeviceDrill(drill));
    if (url === undefined) continue;
    const { text } = (await decodeLink(url.slice(url.indexOf("#")))) as { text: string };
    expect(readServiceGraph(text, "drill.yaml").services, drill.name).toEqual(drill.graph.services);
  }
});
