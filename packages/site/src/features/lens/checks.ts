/** Checklists. Checked items are stored by chapter and ID, and open items can be copied as tasks. */
import { make, makeButton } from "../../shared/dom.ts";
import { loadItem, parseFields, storeItem } from "../../shared/storage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { getPagePath, siteUrl } from "../../shared/site-root.ts";

const key = "fieldbook-checks";

/** The date each item was checked, by a key such as "robust/overload#queues-are-short". */
type CheckedDates = Record<string, string>;

const readChecked = (): CheckedDates => parseFields(loadItem(key)) as CheckedDates;

const getToday = (): string => new Date().toISOString().slice(0, 10);

function setUpChecklist(list: HTMLElement): void {
  const chapter = getPagePath().replaceAll(/^\/|\/$/g, "");
  const items = [...list.querySelectorAll<HTMLElement>("li[data-check]")];
  const getId = (item: HTMLElement): string => `${chapter}#${item.dataset["check"] ?? ""}`;
  const count = make("p", { class: "checks-count", role: "status" });
  const copyStatus = make("span", { role: "status" });
  const copy = makeButton(uiText.copyMissing, () => void copyOpenItems());
  const checkboxes = items.map((item) => {
    const checkbox = make("input", { type: "checkbox" });
    const text = make("span", {}, ...item.childNodes);
    checkbox.addEventListener("change", () => {
      // Read again, because another tab may have written since.
      const { [getId(item)]: _, ...rest } = readChecked();
      storeItem(key, JSON.stringify(checkbox.checked ? { ...rest, [getId(item)]: getToday() } : rest));
      show();
    });
    item.replaceChildren(make("label", {}, checkbox, text));
    return checkbox;
  });

  function show(): void {
    const dates = readChecked();
    for (const [index, item] of items.entries()) {
      const date = dates[getId(item)];
      const checkbox = checkboxes[index]!;
      checkbox.checked = date !== undefined;
      item.title = date === undefined ? "" : uiText.checkedOn(date);
    }
    const checkedCount = checkboxes.filter(({ checked }) => checked).length;
    count.textContent = uiText.checkedCount(checkedCount, checkboxes.length);
    copy.disabled = checkedCount === checkboxes.length;
    copyStatus.textContent = "";
  }

  async function copyOpenItems(): Promise<void> {
    const page = siteUrl(`/${chapter}/?lens=manager`);
    const openItems = items.filter((_, index) => checkboxes[index]?.checked === false);
    const tasks = openItems.map((item) => `- [ ] ${item.textContent.trim()}`);
    const text = `${tasks.join("\n")}\n\n${page}\n`;
    try {
      await navigator.clipboard.writeText(text);
      copyStatus.textContent = uiText.tasksCopied(openItems.length);
    } catch {
      // Without clipboard permission, the reader has to copy manually.
      const field = make(
        "textarea",
        { rows: tasks.length + 2, readonly: true, "aria-label": uiText.copyMissing },
        text,
      );
      copyStatus.replaceChildren(field);
      field.select();
    }
  }

  list.classList.add("checks-live");
  list.after(count, make("p", { class: "checks-copy" }, copy, " ", copyStatus));
  addEventListener("storage", show);
  show();
}

for (const list of document.querySelectorAll<HTMLElement>("ul:has(> li[data-check])")) setUpChecklist(list);
