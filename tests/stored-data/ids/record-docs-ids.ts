import { startReplayer } from "./replayer.ts";

/** Returns every page and section ID that a release's `docs` lists. */
export async function listDocsIds(checkout: string): Promise<string[]> {
  using replayer = startReplayer(checkout);
  const docs = (arg: string) => replayer.run({ args: ["docs", arg], files: {}, now: new Date().toISOString() });
  const { pages } = JSON.parse((await docs("--json")).stdout) as { pages: readonly { id: string }[] };
  const ids: string[] = [];
  for (const { id } of pages) {
    // Only this error lists a page's sections. The first one is the page itself.
    const { stderr } = await docs(`${id}#no-such-section`);
    const sections = stderr.match(/(?<=^ {2})\S+$/gm);
    if (sections?.[0] !== id) throw new Error(`docs didn't list the sections of ${id}.\n${stderr}`);
    ids.push(...sections);
  }
  return ids;
}
