import { make, makeButton } from "./dom.ts";
import { uiText } from "./i18n/ui-text.ts";

/** A message for a colleague. Neither part should give away the solution. */
interface Challenge {
  /** The result to beat, such as "I broke it in 4 moves. Can you?" */
  readonly text: string;
  /** Absolute, or relative to this page. */
  readonly url: string;
}

async function copy({ text, url }: Challenge, status: HTMLElement): Promise<void> {
  const message = `${text} ${new URL(url, location.href).href}`;
  try {
    await navigator.clipboard.writeText(message);
    status.textContent = uiText.challenge.copied;
  } catch {
    // The clipboard needs HTTPS and the reader's permission.
    const manual = make("span", {}, message);
    status.replaceChildren(`${uiText.challenge.copyManually} `, manual);
    getSelection()?.selectAllChildren(manual);
  }
}

/** Creates a "Challenge a colleague" button, which copies a result and a link, followed by its status. */
export function makeChallengeButton(getChallenge: () => Challenge): HTMLElement {
  const status = make("span", { role: "status" });
  const button = makeButton(uiText.challenge.button, () => void copy(getChallenge(), status));
  return make("span", { class: "challenge" }, button, status);
}
