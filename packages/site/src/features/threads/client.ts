/** Checks once for a discussion server and loads the chapter's discussion UI if there is one. */
import { trackImport } from "../../shared/track-import.ts";
import { fetchPlacedThreads } from "./api.ts";

const owner = document.querySelector<HTMLElement>("[data-threads-of]")?.dataset["threadsOf"];
const chapter = owner ?? location.pathname.replace(/^\/|\/$/g, "");
// Another site can frame an evidence page, and could trick a reader into posting from it.
const threads = window.top === window ? await fetchPlacedThreads(chapter) : undefined;
if (threads !== undefined) {
  const { Discussion } = await trackImport(import("./discussion.ts"));
  new Discussion(chapter, threads).attach();
}
