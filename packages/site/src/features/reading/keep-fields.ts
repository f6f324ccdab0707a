/**
 * Keeps the values of `autocomplete="off"` fields when Back resumes a cached page.
 *
 * The attribute stops browsers from restoring an old value into a reloaded page. But WebKit also resets these fields
 * when it resumes a page from the back/forward cache, so they no longer match the page's results and figures. To
 * prevent that, this script removes the attribute from fields and forms while the page is cached.
 */
let fields: readonly Element[] = [];

window.addEventListener("pagehide", ({ persisted }) => {
  if (!persisted) return;
  fields = [...document.querySelectorAll('[autocomplete="off"]')];
  for (const field of fields) field.removeAttribute("autocomplete");
});
window.addEventListener("pageshow", () => {
  for (const field of fields) field.setAttribute("autocomplete", "off");
});
