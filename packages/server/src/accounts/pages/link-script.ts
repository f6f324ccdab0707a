/** Served without sign-in, because invitees don't have an account yet. */
export const linkScriptPath = "/invitation/link.js";

/** The page that SSO returns to if the link had a fragment. */
export const returnPath = "/sign-in/return/";

/**
 * Moves a link's secret from the URL fragment into the form, removes it from the address bar and history, and enables
 * the copy button. Without JavaScript, users paste and copy by hand.
 *
 * It also keeps a link's fragment during SSO. That can have a pass or a decision's numbers, so it stays in the tab, where
 * neither our server nor the provider sees it.
 */
export const linkScript = `const field = document.querySelector("[data-secret] input");
const readSecret = () => {
  if (field === null || location.hash.length < 2) return;
  field.value = location.hash.slice(1);
  field.closest("[data-secret]").hidden = true;
  history.replaceState(null, "", location.pathname);
};
readSecret();
// Browsers don't reload when only the fragment changes.
addEventListener("hashchange", readSecret);
const fragmentKey = "fieldbook-sign-in-fragment";
const singleSignOn = document.querySelector("a[data-single-sign-on]");
if (singleSignOn !== null) {
  const to = new URL(singleSignOn.href).searchParams.get("to");
  singleSignOn.addEventListener("click", () => {
    if (location.hash.length < 2) return;
    sessionStorage.setItem(fragmentKey, location.hash);
    singleSignOn.search = new URLSearchParams({ to: "${returnPath}?" + new URLSearchParams({ to }) });
  });
}
const returnLink = document.querySelector("a[data-return]");
if (returnLink !== null) {
  returnLink.hash = sessionStorage.getItem(fragmentKey) ?? "";
  sessionStorage.removeItem(fragmentKey);
  location.replace(returnLink.href);
}
const copy = document.querySelector("button[data-copy]");
if (copy !== null && navigator.clipboard !== undefined) {
  copy.hidden = false;
  copy.addEventListener("click", async () => {
    await navigator.clipboard.writeText(document.querySelector("[data-link]").textContent);
    copy.textContent = "Copied";
  });
}
`;
