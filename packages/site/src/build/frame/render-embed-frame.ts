import { uiText } from "../../shared/i18n/ui-text.ts";
import { escapeHtml } from "../html.ts";
import type { EmbedPage } from "../pages/claim-pages.ts";
import { renderEmbedHead } from "./head.ts";
import type { Assets } from "./head.ts";

const renderChapterLink = ({ chapter }: EmbedPage): string =>
  chapter === undefined
    ? ""
    : `<a href="${escapeHtml(chapter.url)}" target="_top">${escapeHtml(uiText.readWhy(chapter.title))}</a>`;

/**
 * Returns a standalone page, which is small enough to embed on another site.
 *
 * @param html The rendered claim or puzzle.
 */
export const renderEmbedFrame = (
  page: EmbedPage,
  html: string,
  { assets }: { readonly assets: Assets },
): string => `<!doctype html>
<html lang="${uiText.tag}">
<head>
${renderEmbedHead(page, assets)}
</head>
<body class="claim-page">
<main>
<h1 class="sr-only">${escapeHtml(page.title)}</h1>
${html}
<p class="claim-origin">
${renderChapterLink(page)}
<a href="/" target="_top">${escapeHtml(page.book)}</a>
</p>
</main>
</body>
</html>
`;
