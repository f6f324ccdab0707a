/** <fieldbook-decisions>: one decision, or the roll-up of all of them. */
import { escapeHtml } from "@fieldbook/kernel/internal";
import { make } from "../../shared/dom.ts";
import { getPagePath, siteUrl } from "../../shared/site-root.ts";
import { deleteItem, hasAccount, loadItem, storeItem } from "../../shared/storage.ts";
import { trackImport } from "../../shared/track-import.ts";
import { calculateDecision, fillPlain, readInputs } from "./calculate.ts";
import type { DecisionData } from "./decision-data.ts";
import {
  renderArithmetic,
  renderCell,
  renderConclusion,
  renderRecommendation,
  renderRollUpRow,
} from "./decision-view.ts";
import {
  applyEdit,
  formatFragment,
  getRecordKey,
  mergeEntries,
  overwritesEntries,
  parseFragment,
  readRecord,
  reopen,
} from "./entries.ts";
import type { Entries } from "./entries.ts";
import { decisionsKey, getLinkedKey, parseEntries } from "./entry-keys.ts";
import { formatMemo } from "./memo.ts";
import { renderPrintedBasis } from "./print-view.ts";
import type { TeamView } from "./team-view.ts";
import { describeTotalCost } from "./total-cost.ts";

/** The local date as YYYY-MM-DD. */
const getToday = (): string => new Date().toLocaleDateString("sv");

const loadEntries = (): Entries => parseEntries(loadItem(decisionsKey));

const linkedKey = getLinkedKey(getPagePath());
/** Set once the reader has typed over a link's entries, because opening that link again wouldn't bring those back. */
const editedKey = `${linkedKey} edited`;

function loadLinkedEntries(): Entries | undefined {
  const text = loadItem(linkedKey);
  return text === undefined ? undefined : parseEntries(text);
}

function printAlone(decision: Element): void {
  // A follow-up is alone on its page, whose title is its question.
  decision.toggleAttribute("data-prints-alone", !decision.matches(".follow-up"));
  addEventListener("afterprint", () => decision.removeAttribute("data-prints-alone"), { once: true });
  print();
}

const stateTexts = {
  Open: "Pick an option.",
  Proposed: "Proposed. Add a name to decide.",
  Unverified: "Save your numbers to your account in the browser that has them, or add a name to sign again.",
  Decided: hasAccount()
    ? "Signed. It’s the team’s decision once an editor or owner accepts its memo."
    : "Decided. The memo is the record.",
  Rejected: "Rejected.",
  Skipped: "It doesn’t apply.",
  "Review due": "The review is due.",
};

class DecisionsElement extends HTMLElement {
  #decisions: readonly DecisionData[] = [];
  #own = loadEntries();
  /** A link's entries are shown instead of the reader's, and stored apart from them. */
  #linked = loadLinkedEntries();
  /** Set on a team server, once it has loaded. */
  #team: TeamView | undefined;

  get #entries(): Entries {
    return this.#linked ?? this.#own;
  }

  connectedCallback(): void {
    this.#decisions = JSON.parse(this.dataset["decisions"] ?? "[]") as DecisionData[];
    this.addEventListener("input", ({ target }) => {
      if (!(target instanceof HTMLInputElement) || target.dataset["key"] === undefined) return;
      const key = target.dataset["key"];
      const decision = this.#decisions.find(({ id }) => key.startsWith(`${id}.`));
      this.#save(applyEdit(this.#entries, key, target.value, getToday(), decision));
    });
    this.addEventListener("click", ({ target }) => {
      if (target instanceof HTMLButtonElement) this.#act(target.dataset["action"]);
    });
    const reload = (): void => {
      const before = this.#entries;
      this.#own = loadEntries();
      // If storage is blocked, a link's entries only live here.
      this.#linked = loadLinkedEntries() ?? this.#linked;
      // The focused field is normally left alone, but its next keystroke would overwrite this change.
      const focused = document.activeElement;
      if (focused instanceof HTMLInputElement && focused.type !== "radio" && this.contains(focused)) {
        const key = focused.dataset["key"] ?? "";
        if (before[key] !== this.#entries[key]) focused.value = this.#entries[key] ?? "";
      }
      this.#show();
    };
    // Another tab, or a page that the reader came back from, may have changed the entries.
    addEventListener("storage", reload);
    addEventListener("pageshow", reload);
    addEventListener("hashchange", () => this.#readLink());
    this.#readLink();
    if (hasAccount()) void this.#loadTeam();
  }

  async #loadTeam(): Promise<void> {
    const { TeamView } = await trackImport(import("./team-view.ts"));
    this.#team = new TeamView(this, this.#decisions, () => this.#show());
    await this.#team.load();
  }

  #readLink(): void {
    const linked = parseFragment(this.#decisions, location.hash);
    if (linked !== undefined) {
      // Otherwise, a reader who tries their own link would go on editing a copy of their numbers.
      const isOwn = formatFragment(this.#decisions, linked) === formatFragment(this.#decisions, this.#own);
      const question = "You edited the numbers from an earlier link. Replace them with this link’s?";
      if (loadItem(editedKey) === undefined || confirm(question))
        this.#setLinked(isOwn || Object.keys(linked).length === 0 ? undefined : linked);
      // This opens the decision's tab, and takes the numbers out of the address bar.
      location.replace(`#${this.closest("[id]")?.id ?? ""}`);
    }
    this.#show();
  }

  #setLinked(entries: Entries | undefined): void {
    this.#linked = entries;
    deleteItem(editedKey);
    if (entries === undefined) deleteItem(linkedKey);
    else storeItem(linkedKey, JSON.stringify(entries));
  }

  #save(entries: Entries): void {
    if (this.#linked === undefined) {
      this.#own = entries;
      storeItem(decisionsKey, JSON.stringify(entries));
    } else {
      this.#setLinked(entries);
      storeItem(editedKey, "true");
    }
    this.#fill(".decision-copied", "");
    this.#show();
  }

  #act(action: string | undefined): void {
    const [decision] = this.#decisions;
    if (decision === undefined) return;
    const link = siteUrl(getPagePath()) + formatFragment(this.#decisions, this.#entries);
    if (action === "link") void this.#copy(link, "Copied. Anyone with the link can read your numbers and choices.");
    if (action === "memo" || action === "share") {
      const boxes = this.parentElement?.querySelectorAll<HTMLElement>("[data-check]:has(:checked)") ?? [];
      const checked = new Set([...boxes].map(({ dataset }) => dataset["check"] ?? ""));
      const memo = formatMemo(decision, this.#entries, {
        today: getToday(),
        link,
        checked,
        isProposal: action === "share",
      });
      if (action === "share") this.#team?.preview(decision, this.#entries, memo);
      else void this.#copy(memo, "Copied as Markdown. The memo and its link contain your numbers.");
    }
    if (action === "print") printAlone(this.closest(".decision")!);
    if (action === "reopen" && confirm("Reopen this decision? That deletes its choice, reason, and signature."))
      this.#save(reopen(this.#entries, decision.id));
    if (action === "keep") this.#keepLinked();
    if (action === "discard" && confirm("Remove the link’s numbers and choices from this browser, and show yours?"))
      this.#leaveLinked(this.#own);
  }

  #keepLinked(): void {
    const merged = mergeEntries(this.#own, this.#entries);
    const question = "Replace your own numbers and choices with the link’s, where they differ?";
    if (!overwritesEntries(this.#own, merged) || confirm(question)) this.#leaveLinked(merged);
  }

  #leaveLinked(own: Entries): void {
    this.#setLinked(undefined);
    this.#save(own);
  }

  async #copy(text: string, message: string): Promise<void> {
    const status = this.querySelector(".decision-copied");
    try {
      await navigator.clipboard.writeText(text);
      status?.replaceChildren(message);
    } catch {
      // Without clipboard permission, the reader has to copy manually.
      const field = make("textarea", { rows: 8, readonly: true }, text);
      status?.replaceChildren(make("label", {}, "Copy this text. It contains your numbers.", field));
      field.select();
    }
  }

  /** Skips unchanged HTML, so that screen readers don't repeat it. */
  #fill(selector: string, html: string): void {
    for (const element of this.parentElement?.querySelectorAll(selector) ?? []) {
      if (element.innerHTML !== html) element.innerHTML = html;
    }
  }

  #show(): void {
    const errors = new Map(this.#decisions.flatMap((decision) => [...readInputs(decision, this.#entries).errors]));
    const inputs = [...this.querySelectorAll<HTMLInputElement>("input[data-key]")];
    for (const input of inputs) {
      const key = input.dataset["key"] ?? "";
      const value = this.#entries[key] ?? "";
      if (input.type === "radio") input.checked = input.value === value;
      else if (input !== document.activeElement) input.value = value;
      if (input.inputMode === "decimal") input.ariaInvalid = String(errors.has(key));
    }
    for (const element of this.querySelectorAll<HTMLElement>("[data-error-for]")) {
      const message = errors.get(element.dataset["errorFor"] ?? "") ?? "";
      if (element.textContent !== message) element.textContent = message;
    }
    this.querySelector(".decision-notice")?.toggleAttribute("hidden", this.#linked === undefined);
    if (this.querySelector(".decision-list") === null) this.#showDecision(this.#decisions[0]!);
    else this.#showRollUp();
  }

  #showDecision(decision: DecisionData): void {
    const values = calculateDecision(decision, this.#entries);
    this.#fill(".decision-conclusion", renderConclusion(decision, this.#entries));
    this.#fill(".decision-recommendation", renderRecommendation(decision, this.#entries));
    this.#fill(".decision-printed", renderPrintedBasis(decision, this.#entries, getToday()));
    this.#fill(".decision-arithmetic", renderArithmetic(decision, values));
    for (const { id, label } of decision.rows) {
      for (const element of this.querySelectorAll(`[data-label="${id}"]`))
        element.textContent = fillPlain(label, values);
      for (const option of decision.options) {
        this.#fill(`[data-option="${option.id}"][data-row="${id}"]`, renderCell(decision, option, id, values));
      }
    }
    const { status, revisit, by, lapsed } = readRecord(decision, this.#entries, getToday());
    const advice = status === "Unverified" ? stateTexts.Unverified : "Add a name to sign again.";
    const isSettled = Boolean(this.#team?.readRecord(decision, getToday())?.by);
    const state = status === "Open" && isSettled ? "To propose a change, pick an option." : stateTexts[status];
    this.#fill(".decision-state", lapsed === undefined ? state : `${escapeHtml(lapsed)} ${advice}`);
    const name = this.querySelector<HTMLInputElement>(`[data-key="${getRecordKey(decision.id, "decided-by")}"]`);
    if (name !== null && name !== document.activeElement) name.value = by;
    this.querySelector('[data-action="reopen"]')?.toggleAttribute("hidden", status === "Open");
    const date = this.querySelector<HTMLInputElement>(`[data-key="${getRecordKey(decision.id, "revisit-by")}"]`);
    if (date !== null && date !== document.activeElement) date.value = revisit;
    // A colleague's numbers are stored by page, so the follow-up's page can only get them from its link.
    const followUp = this.querySelector<HTMLAnchorElement>(".decision-follow-up a");
    if (followUp !== null) followUp.hash = this.#linked === undefined ? "" : formatFragment([decision], this.#linked);
  }

  #showRollUp(): void {
    const today = getToday();
    const team = this.#linked === undefined ? this.#team : undefined;
    const getEntries = (item: DecisionData): Entries => team?.getMemo(item)?.entries ?? this.#entries;
    const getRecord = (item: DecisionData) => team?.readRecord(item, today) ?? readRecord(item, this.#entries, today);
    const counted = this.#decisions.filter((item) => {
      const memo = team?.getMemo(item);
      return memo === undefined || memo.verdict?.outcome === "accepted";
    });
    // A follow-up only concerns a company that skipped its parent, but a recorded choice is never hidden.
    const shown = this.#decisions.filter(
      (item) =>
        item.parent === undefined ||
        this.#entries[getRecordKey(item.parent.id, "applies-here")] === "no" ||
        getRecord(item).status !== "Open",
    );
    for (const item of shown) {
      const { status, option } = getRecord(item);
      const scope = team !== undefined && team.getMemo(item) === undefined ? " (not shared)" : "";
      for (const note of document.querySelectorAll(`[data-choice-for="${item.id}"]`))
        note.textContent = option === undefined ? "" : `${status}${scope}: ${option.name}`;
    }
    const rows = shown.map((item) =>
      renderRollUpRow(item, getEntries(item), today, team?.renderNote(item, this.#own), getRecord(item)),
    );
    this.#fill(".decision-list", rows.join(""));
    const waiting = shown.filter((item) => !["Decided", "Skipped"].includes(getRecord(item).status)).length;
    const tally = `${waiting} of ${shown.length} ${waiting === 1 ? "is" : "are"} waiting.`;
    this.#fill(".decision-total", escapeHtml(describeTotalCost(counted, getEntries, today)));
    this.#fill(".decision-tally", waiting === 0 ? "None is waiting." : tally);
    // Someone who is reading a colleague's choice expects the same numbers in its decision.
    for (const decision of this.#decisions.filter((item) => getEntries(item) !== this.#own)) {
      const link = this.querySelector<HTMLAnchorElement>(`[data-opens="${decision.id}"]`);
      if (link !== null) link.hash = formatFragment([decision], getEntries(decision));
    }
  }
}

customElements.define("fieldbook-decisions", DecisionsElement);
