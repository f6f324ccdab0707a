import type { PublishedIds } from "@fieldbook/content";
import type { Navigation } from "../../features/navigation/navigation-data.ts";
import { listManuals, readManuals } from "../data/manuals.ts";
import type { Manual } from "../data/manuals.ts";
import { readRepositoryUrl } from "../data/repository-links.ts";
import { readSiteBook } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { readSiteLanguage } from "../data/site-language.ts";
import { buildNavigation } from "../frame/navigation.ts";
import { listPageGroups } from "../pages/all-pages.ts";
import type { PageGroup } from "../pages/page.ts";
import { lazy } from "./lazy.ts";

/** The site's text. Pages and manuals are rendered on first use. */
export interface SiteContent {
  readonly book: SiteBook;
  readonly navigation: Navigation;
  readonly groups: readonly PageGroup[];
  readonly getManuals: () => readonly Manual[];
}

/** @throws UserError if a setting or the book is invalid */
export async function readBookForBuild(published?: PublishedIds): Promise<SiteBook> {
  readSiteLanguage(process.env);
  readRepositoryUrl(process.env);
  return readSiteBook(undefined, { published });
}

/** @param beforeEdit The content before an edit that left every outline alone. */
export function prepareContent(book: SiteBook, beforeEdit?: SiteContent): SiteContent {
  const getManuals = beforeEdit?.getManuals ?? lazy(() => readManuals());
  const groups = listPageGroups(book, getManuals).map((group) => ({ ...group, render: lazy(() => group.render()) }));
  return { book, navigation: beforeEdit?.navigation ?? buildNavigation(book, listManuals()), groups, getManuals };
}
