/** What a team server adds to a decision and to the roll-up. */
import { describeState } from "@fieldbook/content/discussion";
import type { Thread } from "@fieldbook/content/discussion";
import { make, makeButton } from "../../shared/dom.ts";
import { startThread } from "../threads/api.ts";
import { Draft } from "../threads/drafts.ts";
import type { DecisionData } from "./decision-data.ts";
import type { DecisionRecord, Entries } from "./entries.ts";
import { formatDay, getChapter, hasChoice, loadTeamRecords, readTeamRecord } from "./team-records.ts";
import type { TeamRecord, TeamRecords } from "./team-records.ts";

const linkToThread = ({ id, author, createdAt }: Thread, text: string): HTMLElement =>
  make("a", { href: `/threads/${id}/` }, `${text} by ${author.name} on ${formatDay(createdAt)}`);

/** The name in a memo is typed, so this shows the accounts that posted and settled it. */
function describeMemo(decision: DecisionData, { thread, entries, verdict }: TeamRecord): HTMLElement {
  const isClear = hasChoice(decision, entries);
  const link = linkToThread(thread, isClear ? `“${thread.option},” proposed` : "A memo with no clear option, proposed");
  const status =
    verdict === undefined
      ? "An editor or owner hasn’t accepted or rejected it."
      : `${verdict.outcome === "accepted" ? "Accepted" : "Rejected"} by ${verdict.person.name} on ${formatDay(verdict.at)}.`;
  return make("span", {}, link, `. ${status}`);
}

/** Renders an accepted memo as the decision's headline. */
function renderOutcome(decision: DecisionData, memo: TeamRecord): HTMLElement {
  const { status, revisit } = readTeamRecord(decision, memo, formatDay(Date.now()));
  const isClear = hasChoice(decision, memo.entries);
  const headline = isClear ? `Decided: ${memo.thread.option}` : "No option is recorded";
  const nextStep = status === "Review due" ? "The review is due." : `Revisit by ${revisit}.`;
  const advice = isClear ? nextStep : "To record an option, propose it again.";
  return make(
    "div",
    { class: "decision-outcome" },
    make("p", {}, make("strong", {}, headline)),
    make("p", {}, describeMemo(decision, memo), ` ${advice}`),
  );
}

/** Shows exactly what will be shared, and posts it once the reader confirms. */
function createSharePreview(
  decision: DecisionData,
  memo: string,
  { onPosted, onCancel }: { readonly onPosted: () => void; readonly onCancel: () => void },
): HTMLElement {
  // A thread has its own title, author, and date.
  const body = memo.replace(/^---\n[^]*?\n---\n+# .*\n+/, "");
  const draft = new Draft(`decision:${decision.id}`);
  const problem = make("span", { role: "alert" });
  const send = async (): Promise<void> => {
    post.disabled = true;
    // Retrying the same memo must not post it twice.
    if (draft.text !== body) draft.renew(body);
    try {
      const title = decision.question.slice(0, 200);
      await startThread({ kind: "decision", chapter: getChapter(decision), lens: null, title, body }, draft.key);
      draft.renew("");
      onPosted();
    } catch (error) {
      problem.textContent = error instanceof Error ? error.message : String(error);
    }
    post.disabled = false;
  };
  const post = makeButton("Post this memo", () => void send());
  const label = "Everyone who can sign in will be able to read this memo, including your numbers.";
  return make(
    "span",
    { class: "decision-share" },
    make("label", {}, label, make("textarea", { rows: 12, readonly: true }, body)),
    make("span", { class: "decision-buttons" }, post, makeButton("Cancel", onCancel), problem),
  );
}

export class TeamView {
  readonly #root: HTMLElement;
  readonly #decisions: readonly DecisionData[];
  readonly #onChange: () => void;
  readonly #notes = make("p", { class: "decision-team" });
  readonly #button = make("button", { type: "button", "data-action": "share" }, "Propose it to the team");
  readonly #isRollUp: boolean;
  #records: TeamRecords | undefined;

  constructor(root: HTMLElement, decisions: readonly DecisionData[], onChange: () => void) {
    this.#root = root;
    this.#decisions = decisions;
    this.#onChange = onChange;
    const list = root.querySelector(".decision-list");
    this.#isRollUp = list !== null;
    root.querySelector('[data-action="memo"]')?.before(this.#button);
    (list ?? root.querySelector(".decision-copied"))?.after(this.#notes);
  }

  async load(): Promise<void> {
    try {
      this.#records = await loadTeamRecords(this.#decisions);
    } catch {
      this.#notes.textContent = "The team’s decisions didn’t load, so this shows only your own. Reload to try again.";
      return;
    }
    if (this.#isRollUp) {
      const links = this.#records.others.map((thread) =>
        linkToThread(thread, `“${thread.title ?? "Another decision"}” (${describeState(thread)}), posted`),
      );
      this.#notes.replaceChildren(...links);
    } else {
      this.#showMemos(this.#decisions[0]!);
    }
    this.#onChange();
  }

  #showMemos(decision: DecisionData): void {
    const memos = this.#records?.memos.get(decision.id) ?? [];
    const accepted = memos.find(({ verdict }) => verdict?.outcome === "accepted");
    this.#root.querySelector(".decision-outcome")?.remove();
    if (accepted !== undefined) this.#root.prepend(renderOutcome(decision, accepted));
    this.#notes.replaceChildren(
      ...memos.filter((memo) => memo !== accepted).map((memo) => describeMemo(decision, memo)),
    );
  }

  getMemo({ id }: DecisionData): TeamRecord | undefined {
    return this.#records?.memos.get(id)?.[0];
  }

  readRecord(decision: DecisionData, today: string): DecisionRecord | undefined {
    const memo = this.getMemo(decision);
    return memo && readTeamRecord(decision, memo, today);
  }

  /** Returns HTML that says who can see the choice in a row of the roll-up. */
  renderNote(decision: DecisionData, own: Entries): string {
    const notes = this.#records?.memos.get(decision.id)?.map((memo) => describeMemo(decision, memo)) ?? [];
    if (notes.length > 0) return notes.map(({ outerHTML }) => outerHTML).join("<br>");
    return hasChoice(decision, own) ? '<span class="decision-private">Only you can see this choice.</span>' : "";
  }

  /** Any edit clears the status area, so the preview is never out of date. */
  preview(decision: DecisionData, entries: Entries, memo: string): void {
    const status = this.#root.querySelector(".decision-copied")!;
    const close = (message: string): void => {
      status.replaceChildren(message);
      this.#button.focus();
    };
    if (!hasChoice(decision, entries)) return close("Pick an option first.");
    const onPosted = (): void => {
      close("Posted. It’s a proposal until an editor or owner accepts it.");
      void this.load();
    };
    status.replaceChildren(createSharePreview(decision, memo, { onPosted, onCancel: () => close("") }));
    status.querySelector("textarea")?.focus();
  }
}
