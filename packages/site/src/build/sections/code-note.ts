import { bookDir } from "@fieldbook/book/dir";
import { findTestStatus, listRecipes, parseCodeMeta, snippetTests, readSnippetResult } from "@fieldbook/content";
import type { Chapter, SnippetTest, RenderOptions, SnippetResult } from "@fieldbook/content";
import { escapeHtml } from "../html.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";

type RenderCodeNote = NonNullable<RenderOptions["renderCodeNote"]>;

interface TestedBlock extends SnippetResult {
  readonly test: SnippetTest;
}

/** Returns up-to-date test results for a chapter's blocks, by test name. */
export function collectTestResults(chapter: Chapter): ReadonlyMap<string, TestedBlock> {
  const tested = snippetTests(bookDir, chapter).map((test) => ({ test, result: readSnippetResult(test) }));
  return new Map(
    tested.flatMap(({ test, result }) => (result === undefined ? [] : [[test.name, { ...result, test }]])),
  );
}

function renderFindings({ findings }: SnippetResult): string {
  const items = findings.map(({ name, saw, control }) => {
    const prefix = control === true ? `${escapeHtml(uiText.failsAsExpected)}: ` : "";
    return `<li><strong>${escapeHtml(name)}</strong>: ${prefix}${escapeHtml(saw)}</li>`;
  });
  return `<ul>${items.join("")}</ul>`;
}

/** Renders a button that copies the element with this ID. It's hidden until a script enables it. */
export const renderCopyButton = (id: string): string =>
  `<button type="button" class="code-copy" data-copies="${id}" hidden>${escapeHtml(uiText.copyCode)}</button><span class="code-copied" role="status"></span>`;

/** Renders the test results in a collapsed section, along with the test so that readers can adapt it. */
function renderDetails(tested: TestedBlock, id: string): string {
  const { test } = tested;
  const isTestShown = Object.hasOwn(test.files, test.name);
  const text = isTestShown
    ? ""
    : `<p>${escapeHtml(uiText.testLabel)}, <code>${escapeHtml(test.name)}</code>: ${renderCopyButton(`${id}-test`)}</p>
<pre id="${id}-test" tabindex="0"><code>${escapeHtml(test.text)}</code></pre>`;
  return `<details class="code-test"><summary>${escapeHtml(uiText.testedWith(tested.with.join(", ")))}</summary>
<p>${escapeHtml(uiText.testedOn(tested.on))}</p>${renderFindings(tested)}${text}</details>`;
}

const renderFileName = (file: string | undefined): string =>
  file === undefined ? "" : `<code class="code-file">${escapeHtml(file)}</code>`;

const renderDownload = (url: string): string => `<a href="${url}" download>${escapeHtml(uiText.downloadFile)}</a>`;

/**
 * Renders the note below a code block: its file name, a copy button, and how it was tested.
 *
 * @param medium "paper" omits the buttons, downloads, and collapsed sections
 */
export function createCodeNoteRenderer(medium: "page" | "paper"): RenderCodeNote {
  const cache = new Map<Chapter, ReadonlyMap<string, TestedBlock>>();
  const rendered = new Set<TestedBlock>();
  return (code, id, chapter) => {
    const tests = cache.get(chapter) ?? collectTestResults(chapter);
    cache.set(chapter, tests);
    const { file, test = "", untested, illustration } = parseCodeMeta(code);
    if (illustration) return "";
    const tested = tests.get(test);
    const url = listRecipes(chapter).find(({ block }) => block === id)?.url;
    const name = url === undefined || medium === "paper" ? renderFileName(file) : renderDownload(url);
    const parts = medium === "page" ? [name, renderCopyButton(id)] : [name];
    if (untested !== undefined) parts.push(`<span>${escapeHtml(uiText.notTested(untested))}</span>`);
    if (tested !== undefined) {
      const isFirst = !rendered.has(tested);
      rendered.add(tested);
      if (medium === "paper") parts.push(`<span>${escapeHtml(uiText.testedWith(tested.with.join(", ")))}</span>`);
      else parts.push(isFirst ? renderDetails(tested, id) : `<span>${escapeHtml(uiText.testedAbove)}</span>`);
    }
    return parts.filter((part) => part !== "").join("\n");
  };
}

/** Renders a runbook's test result. There's none if its text has changed since, as it can in an edition. */
export const createRunbookNoteRenderer =
  (medium: "page" | "paper"): NonNullable<RenderOptions["renderRunbookNote"]> =>
  (test, id, chapter) => {
    if (findTestStatus(chapter, id) !== undefined) return "";
    const tested = collectTestResults(chapter).get(test);
    if (tested === undefined)
      return `<span>${escapeHtml(uiText.notTested("no result for this version of the steps"))}</span>`;
    if (medium === "page") return renderDetails(tested, id);
    return `<span>${escapeHtml(uiText.testedWith(tested.with.join(", ")))}</span>`;
  };
