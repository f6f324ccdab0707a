import { uiText } from "../../shared/i18n/ui-text.ts";

async function copyLink(button: Element, link: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(link);
    button.textContent = uiText.codeCopied;
  } catch {
    // The clipboard needs HTTPS and the reader's permission.
    history.replaceState(null, "", link);
    button.textContent = uiText.card.inAddressBar;
  }
  setTimeout(() => (button.textContent = uiText.copyLink), 3_000);
}

/** Connects a scene's or a step's Copy link button, if it has one. */
export function onCopyLink(root: Element, getLink: () => string): void {
  const button = root.querySelector("[data-action=link]");
  button?.addEventListener("click", () => void copyLink(button, getLink()));
}
