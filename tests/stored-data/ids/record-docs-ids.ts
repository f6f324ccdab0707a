/** Adds every page and section that this checkout's `docs` lists to docs-ids.json, because users can now link to them. */
import { writeFileSync } from "node:fs";
import { repoPath } from "../../../tools/shared/paths.mjs";
import { startReplayer } from "../../releases/own-tests/replayer.ts";
import recorded from "./docs-ids.json" with { type: "json" };

using replayer = startReplayer(repoPath());
const docs = (arg: string) => replayer.run({ args: ["docs", arg], files: {}, now: new Date().toISOString() });

async function listAnchors(page: string): Promise<string[]> {
  // Only this error lists a page's sections. The first one is the page itself.
  const { stderr } = await docs(`${page}#no-such-section`);
  const [first, ...sections] = stderr.match(/(?<=^ {2})\S+$/gm) ?? [];
  if (first !== page) throw new Error(`docs didn't list the sections of ${page}.\n${stderr}`);
  return sections.map((id) => id.slice(`${page}#`.length));
}

const anchorsByPage: Record<string, string> = { ...recorded };
const { pages } = JSON.parse((await docs("--json")).stdout) as { pages: readonly { id: string }[] };
for (const { id } of pages) {
  // A contributor page's headings can change freely.
  const anchors = id.startsWith("docs/contributing/") ? [] : await listAnchors(id);
  anchorsByPage[id] = [...new Set([...(anchorsByPage[id]?.match(/\S+/g) ?? []), ...anchors])].toSorted().join(" ");
}
writeFileSync(new URL("docs-ids.json", import.meta.url), `${JSON.stringify(anchorsByPage, null, 2)}\n`);
