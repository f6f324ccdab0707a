/**
 * Keeps input to the server's forms, such as a reply or a service review, when someone else signs in.
 * A new post or an unsigned review also survives closing the tab.
 */
import { getParkedKey } from "../../shared/parked-work.ts";
import { parseFields } from "../../shared/storage.ts";
import { loadDraft, saveDraft } from "../../shared/tab-drafts.ts";

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

const getDraftName = (): string => `fieldbook-draft:${location.pathname}:forms`;

const listFields = (): readonly Field[] => [
  ...document.querySelectorAll<Field>(
    'form[method="post"] :is(input, textarea, select)[name]:not([type="hidden"], [type="password"])',
  ),
];

const isCheckable = (field: Field): field is HTMLInputElement & { type: "radio" | "checkbox" } =>
  field.type === "radio" || field.type === "checkbox";

const getId = (field: Field): string =>
  [field.form?.getAttribute("action"), field.name, isCheckable(field) ? field.value : ""].join(" ");

function isEdited(field: Field): boolean {
  if (field instanceof HTMLSelectElement)
    return (
      field.selectedIndex !==
      Math.max(
        0,
        [...field.options].findIndex(({ defaultSelected }) => defaultSelected),
      )
    );
  return isCheckable(field) ? field.checked !== field.defaultChecked : field.value !== field.defaultValue;
}

export function parkForms(owner: string): void {
  const edits = listFields()
    .filter(isEdited)
    .map((field) => [getId(field), isCheckable(field) ? field.checked : field.value]);
  if (edits.length > 0)
    localStorage.setItem(getParkedKey(owner, getDraftName()), JSON.stringify(Object.fromEntries(edits)));
}

function fillFields(draft: string | null): void {
  const edits = parseFields(draft);
  for (const field of listFields()) {
    const value = edits[getId(field)];
    if (typeof value === "string") field.value = value;
    else if (typeof value === "boolean" && isCheckable(field)) field.checked = value;
  }
}

export function restoreForms(): void {
  deleteSubmittedDraft();
  for (const form of document.querySelectorAll<HTMLFormElement>("form[data-keep-draft]")) keepUntilSigned(form);
  fillFields(loadDraft(getDraftName()));
  saveDraft(getDraftName(), "");
  for (const field of listFields()) if (isNewPost(field)) keepUntilSent(field);
}

/** Holds the name of the draft that this tab has just submitted. */
const submittedKey = "fieldbook-tab-submitted";

/**
 * A draft stays until the server has it, because the request can fail. A review can also be rejected, or its session can
 * expire, so its draft stays until the response says that it's signed.
 */
function deleteSubmittedDraft(): void {
  const name = sessionStorage.getItem(submittedKey);
  if (name === null) return;
  const isReview = name.endsWith(":review");
  // The server didn't store the post. Its author can send it again from this page, and that response decides.
  if (!isReview && "posted" in document.documentElement.dataset) {
    // A link can redirect too, which would look like that response.
    for (const link of document.links) link.addEventListener("click", () => sessionStorage.removeItem(submittedKey));
    return;
  }
  sessionStorage.removeItem(submittedKey);
  if (isReview ? document.querySelector("[data-signed]") !== null : isRedirectAfterPost()) saveDraft(name, "");
}

/** The server redirects once it has stored a post. */
function isRedirectAfterPost(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  // Signing in after a session has expired ends in a redirect too.
  return (navigation?.redirectCount ?? 0) > 0 && !document.referrer.includes("/sign-in/");
}

function keepUntilSigned(form: HTMLFormElement): void {
  const name = `fieldbook-draft:${location.pathname}:review`;
  // A rejected form comes back with its values.
  const draft = "posted" in document.documentElement.dataset ? null : loadDraft(name);
  fillFields(draft);
  form.querySelector<HTMLElement>("[data-draft-note]")!.hidden = draft === null;
  form.addEventListener("input", () => {
    const values = listFields()
      .filter((field) => field.form === form && field.value !== "" && (!isCheckable(field) || field.checked))
      .map((field) => [getId(field), isCheckable(field) || field.value]);
    saveDraft(name, values.length === 0 ? "" : JSON.stringify(Object.fromEntries(values)));
  });
  form.addEventListener("submit", () => sessionStorage.setItem(submittedKey, name));
}

/** An edit's form starts with the post's text, which may have changed by the time its author returns. */
const isNewPost = (field: Field): boolean =>
  field instanceof HTMLTextAreaElement && field.name === "body" && field.defaultValue === "";

function keepUntilSent(field: Field): void {
  const name = `fieldbook-draft:${location.pathname}${location.search}:${getId(field)}`;
  field.value ||= loadDraft(name) ?? "";
  field.addEventListener("input", () => saveDraft(name, field.value));
  field.form?.addEventListener("submit", () => sessionStorage.setItem(submittedKey, name));
}
