/** The book's typography, on top of the site's. The PDF, the EPUB, and the single page share it. */
export const bookStyles = `
.book-title { font: 560 5rem / 1 var(--font-text); letter-spacing: -0.03em; }
.book-subtitle { margin: 1rem 0 3rem; padding-bottom: 1.5rem; border-bottom: 1px solid var(--ink); font: italic 1.75rem / 1.25 var(--font-text); }

.contents { font-size: 1.125rem; }
.contents h1 { margin-bottom: 1.5rem; font-size: 2.75rem; font-weight: 560; }
.contents ol, #toc ol { padding: 0; list-style: none; }
#toc ol ol { margin-block: 0.25rem 1rem; padding-left: 1.5rem; }
.contents > ol > li { margin-top: 1rem; break-inside: avoid; }
.contents > ol > li > a { font-weight: 640; }
.contents a { display: flex; align-items: baseline; gap: 0.75rem; text-decoration: none; }
.contents-label { flex: 0 0 5.5rem; color: var(--ink-muted); font: 0.95rem var(--font-interface); text-align: right; }
.contents-title { flex: 1; }
.contents-optional .contents-title { padding-left: 1.25rem; color: var(--ink-muted); font-size: 1rem; }
.contents li li .contents-title { display: flex; align-items: baseline; gap: 0.5rem; }
.contents li li .contents-title::after { flex: 1; border-bottom: 1px dotted var(--line-strong); content: ""; }
.contents-page { flex: 0 0 2.25rem; text-align: right; font-variant-numeric: tabular-nums; }

.prose.piece { --measure: none; font-size: 1.125rem; line-height: 1.48; }
.piece a, .piece a.term { text-decoration: none; }
.piece a[data-chapter]::after { content: " (ch.\\A0" attr(data-chapter) ")"; color: var(--ink-muted); }
body:has(.lesson-notes) .piece a[data-chapter]::after { content: " (lesson\\A0" attr(data-chapter) ")"; }
.piece > :is(p, ul, ol) { margin-top: 0.7em; }
.piece li + li { margin-top: 0.3em; }
.piece > .section-label { margin: 0; color: var(--ink-muted); font: 600 1rem var(--font-interface); letter-spacing: 0.09em; text-transform: uppercase; }
.piece > .section-title { margin: 0.4rem 0 1rem; font: 560 2.75rem / 1.08 var(--font-text); letter-spacing: -0.025em; }
.piece > .chapter-subtitle { margin: -0.4rem 0 2.5rem; color: var(--ink-muted); font: italic 1.4rem / 1.25 var(--font-text); }
.piece [data-depth="2"] { margin-top: 1.5em; font-size: 1.45em; font-weight: 560; font-style: normal; letter-spacing: -0.018em; }
.piece [data-depth="3"] { margin-top: 1.4em; font-size: 1.07em; font-weight: 640; font-style: normal; }
.piece > [data-depth] + :is(p, ul, ol) { margin-top: 0.45em; }
.piece > .part-chapters { padding: 0; list-style: none; }
.piece .part-chapters > li { margin: 0; padding-block: 0.9rem; border-top: 1px solid var(--line); break-inside: avoid; }
.part-chapters a { font-size: 1.15em; font-weight: 620; }
.piece .part-chapters p { margin-top: 0.2rem; }
.piece > .chapter-facts { break-before: avoid; }
.piece > .bridge { margin-top: 1.6rem; break-inside: avoid; }
.piece .question { margin-top: 0.9rem; break-inside: avoid; }
.piece .question-choices { margin-top: 0.3rem; }
.piece .question-choices > li { margin-top: 0; }
.piece > .question { padding-left: 0.9rem; border-left: 2px solid var(--line); }
.question-number { margin-right: 0.3em; font-family: var(--font-interface); font-weight: 640; }
.piece .recall-source { margin: 0.9rem 0 -0.8rem; color: var(--ink-muted); font: 0.95rem var(--font-interface); break-after: avoid; }
.piece .key-entry { margin-top: 0.8rem; break-inside: avoid; }
.piece .key-entry > p { margin-top: 0.15rem; }
.piece > .takeaways { font-size: 0.95rem; line-height: 1.3; }
.piece .takeaways > ol { padding-left: 2em; }
.piece .takeaways > [data-depth] { margin-block: 0.9em 0.3em; font-size: 1.25rem; }
.piece .takeaways a { color: var(--ink-muted); font: 0.85em var(--font-interface); }
.piece > .lesson-notes { margin-block: 2rem 0; border: 0; border-top: 1px solid var(--line-strong); break-after: avoid; }
.piece > .lesson-notes ~ :is(p:not(.chapter-facts), ul, ol) { font-size: 1rem; line-height: 1.4; }
.piece > .lesson-notes ~ [data-depth], .piece > .lesson-notes ~ .sources > [data-depth] { margin-top: 1em; font-size: 1.125rem; font-weight: 640; }

.figure-number { margin-right: 0.3em; color: var(--accent); font-family: var(--font-interface); font-weight: 640; }
.piece > [data-figure] { margin-block: 1.4rem; break-inside: avoid; }
/* Chromium rounds a card's position, which would also print its top rule at the end of the page before it. */
.piece > .stage[data-figure] { padding-top: 2px; }
.piece > .stage[data-figure] .stage-card { margin-top: 0; }
.piece [data-figure] > .claim { margin: 0; padding-bottom: 0.5rem; border-bottom: 1px solid var(--line-strong); }
.piece > .drawing > figcaption { margin-block: 0 -0.25rem; font-size: 1.04rem; text-align: start; }
.piece .drawing:not(.sketch) > svg { max-width: 28rem; }
.piece .claim-note { margin: 0.3rem 0 0; color: var(--ink-muted); font: 0.875rem / 1.35 var(--font-interface); break-before: avoid; }
.piece .claim-note code { padding: 0; background: none; font-weight: 400; }
.piece .claim-note > a { font-weight: 620; }
.piece .claim[data-form="sentence"] { margin-block: 0.7em 0; }
.piece .claim[data-form="sentence"] > .claim-note { padding-left: 0.75rem; border-left: 2px solid var(--line); }
.piece .claim[data-form="sentence"] > .claim-statement b { box-shadow: none; }
.piece .claim-svg { margin-inline: 0; }
/* A halo would print each label twice, and the two copies would both be searchable. */
.piece .claim-svg text { stroke: none; }

/* A scene's picture stays whole, but its list of fixes can continue on the next page. */
.piece > [data-figure]:has(.scene), .piece .scene { break-inside: auto; }
.piece .scene { padding-top: 0.8rem; border-top: 1px solid var(--ink); }
.piece .scene-card { padding: 0; border: 0; }
.piece .stage-card { margin-inline: 0; padding: 0.8rem 0 0.5rem; border: 0; border-top: 1px solid var(--ink); border-bottom: 1px solid var(--line-strong); border-radius: 0; box-shadow: none; }
.piece > .guess { margin-block: 1rem; break-inside: avoid; }
.piece :is(.scene-title, .scene-setup, .scene-picture, .scene-result) { break-inside: avoid; break-after: avoid; }
.piece .scene-picture { will-change: auto; }
.piece .scene-fix-list { display: block; }
.piece .scene-price { margin-top: 0; break-before: avoid; }
.piece .scene-footer { display: block; break-before: avoid; }

.piece pre { padding: 0.6rem 0.8rem; border-radius: 0.25rem; background: var(--paper-raised); font-size: 0.76rem; line-height: 1.4; white-space: pre-wrap; overflow: visible; overflow-wrap: anywhere; orphans: 4; widows: 4; }
.piece .code-note { break-before: avoid; break-inside: avoid; }
.piece .code-note code { padding: 0; background: none; }
.piece > .recipe { margin-block: 1rem; padding: 0 0 0 0.9rem; border: 0; border-left: 2px solid var(--line); border-radius: 0; font-size: 1rem; }
.piece .recipe > p { break-inside: avoid; break-after: avoid; }
.piece .recipe > pre { margin-top: 0.4rem; }
.piece .table-frame { margin-block: 1.2rem; overflow: visible; }
.piece .markdown-file { margin-block: 0.4rem; padding: 0.6rem 0.8rem; background: var(--paper-raised); font: 0.95rem / 1.4 var(--font-interface); break-inside: avoid; }
.piece .markdown-file > p { white-space: pre-line; }
.piece .markdown-file > * + * { margin-top: 0.5rem; }
.piece .table-frame :is(th, td) { padding-block: 0.35rem; }

.piece .lens-box > .lens-box-title { padding-top: 0.75rem; border-top: 3px solid var(--ink); }
.prose.piece > .lens-box { margin: 0; padding: 2.25rem 0 0; border: 0; font-size: 1.06rem; line-height: 1.4; }
.piece .leaders > .lens-box-title::before { content: "For leaders · "; }
.piece .lens-box > [data-depth] { margin-top: 0.3rem; font: 560 1.63rem / 1.15 var(--font-text); }
.piece .leaders > :is(.lens-column, .decision-fold) { margin-top: 0.9rem; }
.piece .lens-column { margin-top: 0.3rem; }
.piece .lens-column > * + p { margin-top: 0.5rem; }
.piece .brief-answer > p:not(.lens-run), .piece .decision-intro, .piece .decision > p:not(.lens-box-title) { font: 1.125rem / 1.48 var(--font-text); }
.piece .comparison { margin-block: 0.9rem; }
.piece .brief-lines > ul > li { padding-block: 0.4rem; }
.piece .leaders li, .piece .calculator { break-inside: avoid; }
.piece .leaders > .brief-checks { padding: 0; background: none; }
.piece .lens-checks-title { break-after: avoid; }
.piece :is(.brief-checks, .decision-checks) > ul { margin-top: 0.4rem; padding-left: 1.4rem; }
/* Positioned elements are painted last, so they'd be copied and read aloud out of order. */
.prose.piece .checklist-item { position: static; }
.prose.piece ul > .checklist-item::before { position: static; float: left; margin: 0.3em 0 0 -1.375rem; }
.piece .decision-table { font-size: 0.95rem; }
.piece .decision-table td p { font-weight: 620; }
.piece .decision-table mark { padding: 0; background: none; }
.piece .decision-sources { font-size: 0.92rem; }

.piece > .sources { margin-top: 0; }
.piece .source-list { font-size: 0.9rem; line-height: 1.35; }
.piece .source-list li + li { margin-top: 0.25rem; }
.piece .sources .source-checked { display: none; }
.source-url { font-family: var(--font-interface); color: var(--ink-muted); overflow-wrap: anywhere; }
.piece .back-columns { font-size: 0.9rem; line-height: 1.35; }
.piece .back-columns > :first-child, .piece .back-columns dt:first-child { margin-top: 0; }
.piece .back-columns [data-depth] { font-size: 1.2rem; }
.piece-answers .back-columns [data-depth="3"] { font-size: 1rem; }
.piece .back-columns dt { margin-top: 0.6rem; break-after: avoid; }
.piece .proof { margin-top: 0.8rem; }
.piece :is(.proof, .recipe-entry) > p { margin-top: 0.15rem; }
.piece :is(.proof, .recipe-entry) code { padding: 0; background: none; font-weight: 400; }
.proof-number { color: var(--accent); font-weight: 640; break-after: avoid; }
.proof-status { color: var(--ink-muted); }
.piece > .recipe-entry { margin-top: 0.8rem; font-size: 1rem; line-height: 1.35; break-inside: avoid; }

.piece-drill .oc-panel { break-inside: auto; }
.piece-drill .summary { margin-top: 1.2em; }
`;
