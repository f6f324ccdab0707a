import { indexEntries, openPart, SectionIndex } from "@fieldbook/content/browser";
import type { SearchEntry } from "@fieldbook/content/browser";
import { createSiteSearch } from "../../features/search/site-search.ts";
import type { SiteFacts, SiteSearch } from "../../features/search/site-search.ts";
import { listNamedPages } from "./page-sections.ts";

type Site = Omit<SiteFacts, "namedPages"> & Record<"handbook" | "others", readonly SearchEntry[]>;

const toIndex = (entries: readonly SearchEntry[]) => new SectionIndex([[openPart(indexEntries(entries))]]);

/** Creates the dialog's search without any files. */
export const createSearchInMemory = (site: Site): SiteSearch =>
  createSiteSearch(
    { ...site, namedPages: listNamedPages(site.others) },
    { handbook: toIndex(site.handbook), others: toIndex(site.others) },
  );
