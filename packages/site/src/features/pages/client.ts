/** Adds a copy button to each code block that lacks one, and scrolls an edition's list of neighbors to the page. */
import { copyCode } from "../../shared/copy-code.ts";
import { make, makeButton } from "../../shared/dom.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { extractCommands } from "./session-commands.ts";

for (const code of document.querySelectorAll<HTMLElement>(
  ".prose pre:not([data-diagram], .not-content *, .code-note *, .recipe *, :has(+ .code-note))",
)) {
  const status = make("span", { class: "code-copied", role: "status" });
  const content = code.querySelector<HTMLElement>(":scope > code") ?? code;
  const language = /\blanguage-(\S+)/.exec(content.className)?.[1] ?? "";
  const button = makeButton(
    uiText.copyCode,
    () => void copyCode(content, status, extractCommands(content.innerText.trimEnd(), language)),
  );
  button.className = "code-copy";
  code.after(make("div", { class: "code-note", "data-thread-ui": "" }, button, status));
}

const list = document.querySelector(".page > .neighbors > div");
const current = list?.querySelector<HTMLElement>("[aria-current]");
if (list && current) list.scrollTop = current.offsetTop - (2 * list.clientHeight) / 3;
