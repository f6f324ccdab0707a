/**
 * Keeps the values of `autocomplete="off"` fields when Back resumes a cached page.
 *
 * The attribute stops browsers from restoring an old value into a reloaded page. WebKit also resets these fields in a
 * resumed page, so they'd no longer match its results and figures. It leaves them alone without the attribute.
 */
let fields: readonly Element[] = [];

addEventListener("pagehide", ({ persisted }) => {
  if (!persisted) return;
  fields = [...document.querySelectorAll('[autocomplete="off"]')];
  for (const field of fields) field.removeAttribute("autocomplete");
});
addEventListener("pageshow", () => {
  for (const field of fields) field.setAttribute("autocomplete", "off");
});
