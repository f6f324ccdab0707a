import type { Heading } from "@fieldbook/content";

/** A rendered page, without the surrounding layout. */
export interface Page {
  /** The URL path without leading or trailing slashes. "index" is the home page. */
  readonly id: string;
  readonly title: string;
  /** A short line above the title. */
  readonly eyebrow?: string;
  /** For lists and search engines. */
  readonly description: string;
  readonly html: string;
  readonly headings: readonly Heading[];
  /** Whether to show a table of contents. */
  readonly hasToc: boolean;
  /** Whether it has a filterable lookup table. */
  readonly lookup?: boolean;
  /** A full-width page with its own title. */
  readonly landing?: boolean;
  /** With "stage", one picture follows the prose. Pages with "index" list other pages, and share a width and title. */
  readonly layout?: "stage" | "index";
  /** An edition's nearby pages, as HTML. */
  readonly neighbors?: string;
  /** The page's Atom feed. */
  readonly feed?: { readonly title: string; readonly url: string };
  /** The claim that appears in link previews. */
  readonly claim?: string;
  /** Set for chapters, answers, and an edition's ordinary pages. The file's path is relative to the repository root. */
  readonly chapter?: {
    readonly file: string;
    readonly isEditionPage?: true | undefined;
    readonly isOrdinary?: true;
    /** For an answer, the ID of the chapter that has its threads and reviews. */
    readonly partOf?: string;
  };
}

/** Whether a page is a chapter, with its own tabs and a Markdown version. */
export const hasTabs = ({ chapter }: Page): boolean =>
  chapter !== undefined && chapter.isOrdinary !== true && chapter.partOf === undefined;

/** Pages that are rendered together. */
export interface PageGroup {
  /** The IDs of its pages, so that a request can find the group without rendering it. "lab/*" is every page under "lab". */
  readonly ids: readonly string[];
  render(): Page | readonly Page[] | Promise<readonly Page[]>;
}
