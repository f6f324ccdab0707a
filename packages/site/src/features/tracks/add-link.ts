/** Adds `--link` to the commands of a track's rehearsals. Only the browser knows the site's URL. */
import { quoteForShell } from "@fieldbook/kernel/internal";
import { siteUrl } from "../../shared/site-root.ts";

for (const command of document.querySelectorAll<HTMLElement>("[data-add-link]"))
  command.append(` --link ${quoteForShell(siteUrl(command.dataset["addLink"]!))}`);
