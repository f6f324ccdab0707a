import type { Lens } from "@fieldbook/content";
import { findLastCommitDate } from "@fieldbook/site/static";
import type { SiteBook } from "@fieldbook/site/static";
import { zipSync } from "fflate";
import type { Element, ElementContent } from "hast";
import { toXast } from "hast-util-to-xast";
import { escapeHtml } from "@fieldbook/kernel/internal";
import { toXml } from "xast-util-to-xml";
import { computeIdentifier, formatModifiedTime } from "./epub-release.ts";
import { bookStyles } from "./book-styles.ts";
import { formatEntry, renderHeading } from "./section.ts";
import type { LayoutOptions, Section } from "./section.ts";
import { assembleShortBook } from "./short-book.ts";
import { buildFontFaces, buildPrintStylesheet, readFonts } from "./styles.ts";
import { element } from "./tree.ts";
import { listSections, renderTitlePage, assembleWholeBook } from "./whole-book.ts";
import type { WholeBook } from "./whole-book.ts";

/* Writes EPUB 3.3 (W3C Recommendation) from the content model, with one XHTML document per section. */

const serializeXml = (tree: Element): string =>
  `<?xml version="1.0" encoding="UTF-8"?>\n<!DOCTYPE html>\n${toXml(toXast(tree, { space: "html" }))}\n`;

const renderXhtml = (title: string, type: string, content: readonly ElementContent[]): string =>
  serializeXml(
    element(
      "html",
      {
        xmlns: "http://www.w3.org/1999/xhtml",
        "xmlns:epub": "http://www.idpf.org/2007/ops",
        lang: "en",
        "xml:lang": "en",
      },
      [
        element("head", {}, [
          element("title", {}, [title]),
          element("link", { rel: ["stylesheet"], type: "text/css", href: "style.css" }, []),
        ]),
        element("body", { "epub:type": type }, [...content]),
      ],
    ),
  );

const epubTypes: Readonly<Record<Section["kind"], string>> = {
  opening: "frontmatter preface",
  part: "bodymatter part",
  chapter: "bodymatter chapter",
  drill: "bodymatter chapter",
  takeaways: "backmatter conclusion",
  "answer-key": "backmatter appendix",
  recipes: "backmatter appendix",
  proofs: "backmatter appendix",
  answers: "backmatter appendix",
  glossary: "backmatter glossary",
  sources: "backmatter bibliography",
};

const renderSection = (section: Section): string =>
  renderXhtml(section.title, epubTypes[section.kind], [
    element("div", { className: ["prose", "piece", `piece-${section.kind}`] }, [
      ...renderHeading(section, "h1"),
      ...section.content,
    ]),
  ]);

const renderTocEntry = (section: Section, children: readonly Element[] = []): Element =>
  element("li", {}, [element("a", { href: `${section.name}.xhtml` }, [formatEntry(section)]), ...children]);

function renderNavigation(book: WholeBook): string {
  const list = element("ol", {}, [
    ...(book.front ?? []).map((section) => renderTocEntry(section)),
    ...book.parts.map(({ piece: section, chapters }) =>
      renderTocEntry(section, [
        element(
          "ol",
          {},
          chapters.map((chapter) => renderTocEntry(chapter)),
        ),
      ]),
    ),
    ...book.back.map((section) => renderTocEntry(section)),
  ]);
  const first = (book.front?.[0] ?? book.parts[0]?.chapters[0])?.name ?? "title";
  const landmarks = element("ol", {}, [
    element("li", {}, [element("a", { "epub:type": "titlepage", href: "title.xhtml" }, ["Title page"])]),
    element("li", {}, [element("a", { "epub:type": "bodymatter", href: `${first}.xhtml` }, ["Start of content"])]),
  ]);
  return renderXhtml("Contents", "frontmatter", [
    element("nav", { "epub:type": "toc", id: "toc" }, [element("h1", {}, ["Contents"]), list]),
    element("nav", { "epub:type": "landmarks", hidden: true }, [element("h2", {}, ["Landmarks"]), landmarks]),
  ]);
}

interface Release {
  readonly identifier: string;
  readonly modified: string;
}

function renderPackageDocument(
  book: WholeBook,
  documents: ReadonlyMap<string, string>,
  { identifier, modified }: Release,
): string {
  const names = [...documents.keys()];
  const items = names.map((name) => {
    const svg = documents.get(name)?.includes("<svg") === true ? ["svg"] : [];
    const properties = [...(name === "nav" ? ["nav"] : []), ...svg].join(" ");
    const propertiesAttribute = properties === "" ? "" : ` properties="${properties}"`;
    return `<item id="${name}" href="${name}.xhtml" media-type="application/xhtml+xml"${propertiesAttribute}/>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<package xmlns="http://www.idpf.org/2007/opf" version="3.0" unique-identifier="id" xml:lang="en">
<metadata xmlns:dc="http://purl.org/dc/elements/1.1/">
<dc:identifier id="id">${identifier}</dc:identifier>
<dc:title>${escapeHtml(`${book.title}: ${book.subtitle}`)}</dc:title>
<dc:language>en</dc:language>
<dc:date>${book.date}</dc:date>
<dc:creator>Fieldbook</dc:creator>
<meta property="dcterms:modified">${modified}</meta>
<meta property="schema:accessMode">textual</meta>
<meta property="schema:accessMode">visual</meta>
<meta property="schema:accessModeSufficient">textual</meta>
<meta property="schema:accessibilityFeature">structuralNavigation</meta>
<meta property="schema:accessibilityFeature">tableOfContents</meta>
<meta property="schema:accessibilityFeature">longDescription</meta>
<meta property="schema:accessibilityHazard">none</meta>
<meta property="schema:accessibilitySummary">Every figure has a title and an equivalent text description.</meta>
</metadata>
<manifest>
${items.join("\n")}
<item id="style" href="style.css" media-type="text/css"/>
${[...readFonts().keys()].map((file) => `<item id="${file}" href="${file}" media-type="font/woff2"/>`).join("\n")}
</manifest>
<spine>
${names.map((name) => `<itemref idref="${name}"/>`).join("\n")}
</spine>
</package>
`;
}

const container = `<?xml version="1.0" encoding="UTF-8"?>
<container version="1.0" xmlns="urn:oasis:names:tc:opendocument:xmlns:container">
<rootfiles><rootfile full-path="OEBPS/content.opf" media-type="application/oebps-package+xml"/></rootfiles>
</container>
`;

const separateDocuments: LayoutOptions = {
  headingOffset: 0,
  prefixOf: () => "",
  urlOf: (name, fragment) => `${name}.xhtml${fragment === undefined ? "" : `#${fragment}`}`,
};

/** Exports the whole book as EPUB 3. The output is byte-for-byte reproducible. */
export function bookEpub(siteBook: SiteBook, lens?: Lens): Uint8Array {
  return packBook(assembleWholeBook(siteBook, separateDocuments, lens), siteBook, computeIdentifier(siteBook, lens));
}

/** Like `bookEpub`, for the short book. E-readers list it separately from the whole book. */
export function shortBookEpub(siteBook: SiteBook, siteUrl?: string): Uint8Array {
  return packBook(
    assembleShortBook(siteBook, separateDocuments, siteUrl),
    siteBook,
    computeIdentifier(siteBook, "core"),
  );
}

function packBook(book: WholeBook, siteBook: SiteBook, identifier: string): Uint8Array {
  const documents = new Map([
    ["title", renderXhtml(book.title, "frontmatter titlepage", renderTitlePage(book))],
    ["nav", renderNavigation(book)],
    ...listSections(book).map((item) => [item.name, renderSection(item)] as const),
  ]);
  const release = {
    identifier,
    modified: formatModifiedTime(findLastCommitDate(siteBook), book.date),
  };
  const files: Record<string, [Uint8Array, { level: 0 | 9 }]> = {};
  const addFile = (path: string, text: string, level: 0 | 9 = 9): void => {
    files[path] = [Buffer.from(text), { level }];
  };
  // EPUB requires this entry to be first and uncompressed, so e-readers can identify the format.
  addFile("mimetype", "application/epub+zip", 0);
  addFile("META-INF/container.xml", container);
  addFile("OEBPS/content.opf", renderPackageDocument(book, documents, release));
  addFile("OEBPS/style.css", [buildFontFaces((file) => file), buildPrintStylesheet(), bookStyles].join("\n"));
  for (const [file, data] of readFonts()) files[`OEBPS/${file}`] = [data, { level: 0 }];
  for (const [name, text] of documents) addFile(`OEBPS/${name}.xhtml`, text);
  return zipSync(files, { mtime: new Date(1980, 0, 1) });
}
