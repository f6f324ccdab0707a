import { uiText } from "./i18n/ui-text.ts";

/** Selects the text so that the reader can copy it manually if clipboard access is denied. */
function select(code: HTMLElement): void {
  const range = document.createRange();
  range.selectNodeContents(code);
  const selection = getSelection();
  selection?.removeAllRanges();
  selection?.addRange(range);
}

/** Copies code without its final line break, which would run a pasted command before the reader can check it. */
export async function copyCode(code: HTMLElement, status: Element, text = code.textContent): Promise<void> {
  try {
    await navigator.clipboard.writeText(text.trimEnd());
    status.textContent = uiText.codeCopied;
  } catch {
    select(code);
    status.textContent = uiText.codeNotCopied;
  }
}
