import type { AccountCookie } from "@fieldbook/content/browser";

/** Served without sign-in, because the author's session may have expired. */
export const resubmitScriptPath = "/threads/resubmit.js";

const cookieName: AccountCookie = "fieldbook-account";

/** Hides a failed post's text once someone else signs in, and shows it again when its author does. */
export const resubmitScript = `const readAccount = () => /(?:^|; )(?:__Secure-)?${cookieName}=([^;]+)/.exec(document.cookie)?.[1];
const author = readAccount();
const main = document.querySelector("main");
const content = [...main.childNodes];
function update() {
  const isAuthor = readAccount() === author;
  if (isAuthor === content[0].isConnected) return;
  if (isAuthor) return main.replaceChildren(...content);
  // Otherwise, a reload after a sign-out would show the text again.
  history.replaceState(null, "", "/threads/");
  main.replaceChildren("This page has unsent text. It's hidden until its author signs in again in another tab.");
}
if (author !== undefined && author !== "signed-out") {
  for (const event of ["storage", "focus", "pageshow", "visibilitychange"]) addEventListener(event, update);
}
`;
