import { listSearchEntries, SectionSearch } from "@fieldbook/content/internal";
import type { Docs } from "./read-docs.ts";

export const openSearch = ({ pages }: Docs): SectionSearch => new SectionSearch().add(listSearchEntries(pages));
