import type { Verdict } from "@fieldbook/exercises/course";
import { make } from "../../shared/dom.ts";
import { renderOtherVersions } from "../../shared/other-versions.ts";
import { SavedText } from "../../shared/saved-text.ts";
import { storeItem } from "../../shared/storage.ts";
import { maxCodeLength, pack, unpack } from "../../shared/code-link.ts";
import { trackImport } from "../../shared/track-import.ts";
import { openEditor } from "./editor.ts";
import type { Editor } from "./editor.ts";
import { getDraftKey, getLinkPrefix, getOtherVersionPrefix, getSolvedKey } from "./exercise-data.ts";
import type { ExerciseData } from "./exercise-data.ts";
import { findPitfalls } from "./pitfalls.ts";
import { runIsolated } from "./sandbox.ts";
import { showVerdict } from "./verdict-view.ts";
import type { WorkerResponse } from "./worker.ts";
import { siteUrl } from "../../shared/site-root.ts";

const loadFailure = "The tests didn't load. Check your connection and try again.";

/** One exercise's editor, with its draft, link, and test actions. */
export class ExerciseEditor {
  readonly #root: HTMLElement;
  readonly #data: ExerciseData;
  readonly #starterCode: string;
  readonly #editor: Editor;
  readonly #otherVersions = make("div", { class: "ex-other-versions" });
  readonly #saved: SavedText;
  #isTesting = false;
  /** The code from a link. Undo can bring it back after “Back to my code,” and it still isn't the reader's own. */
  #linkedCode: string | undefined;
  /** Set during a change that isn't the reader's edit. */
  #isLoading = false;

  constructor(root: HTMLElement) {
    this.#root = root;
    this.#data = JSON.parse(root.dataset["exercise"]!) as ExerciseData;
    const code = root.querySelector("pre")!;
    this.#starterCode = code.textContent.trimEnd();
    const host = make("div", { class: "ex-editor" });
    code.replaceWith(host);
    root.querySelector<HTMLElement>(".ex-edit")!.hidden = true;
    this.#saved = new SavedText(getDraftKey(this.#data.id), getOtherVersionPrefix(this.#data.id));
    this.#editor = openEditor(host, {
      text: this.#saved.load() ?? this.#starterCode,
      names: this.#data.names,
      onChange: (text) => this.#save(text),
      onTest: () => void this.test(),
    });
    host.after(this.#otherVersions);
    addEventListener("storage", () => this.#showStored());
    this.#showOtherVersions();
  }

  #save(text: string): void {
    if (this.#isLoading) return;
    if (text === this.#linkedCode) return this.#showLinkedCode();
    if (!this.#saved.save(text))
      return this.#setStatus(
        "Not saved. This browser’s storage is blocked or full, so copy your code before you leave.",
      );
    this.#leaveLink();
    this.#showOtherVersions();
    this.#setStatus("", make("span", { "data-save-status": true }, "Saved on this device."));
  }

  #leaveLink(): void {
    // Otherwise, a reload would show the link's code again.
    if (location.hash.startsWith(getLinkPrefix(this.#data.id)))
      history.replaceState(history.state, "", `#${this.#data.id}`);
  }

  /** Shows code without saving it. */
  #load(text: string): void {
    this.#isLoading = true;
    this.#editor.replace(text);
    this.#isLoading = false;
  }

  /** Shows code from another tab or device, so that the next keystroke doesn't overwrite it. */
  #showStored(): void {
    this.#showOtherVersions();
    if (this.#saved.isBorrowed || !this.#saved.hasChanged) return;
    this.#load(this.#saved.load() ?? this.#starterCode);
    this.#setStatus("Loaded your latest code.");
  }

  #showOtherVersions(): void {
    const rows = renderOtherVersions(this.#saved.versionsPrefix, {
      describe: () => "You also have another version of this code, from starting over, a link, or another browser.",
      swap: (code) => {
        this.#saved.borrow();
        this.#load(code);
        this.#linkedCode = undefined;
        this.#save(code);
        this.#editor.focus();
      },
    });
    this.#otherVersions.replaceChildren(...rows);
  }

  edit(): void {
    this.#editor.focus();
  }

  /** Restores the starter code, and keeps the reader's code as another version. */
  startOver(): void {
    const hasCode = this.#saved.stored !== undefined;
    if (!this.#saved.startOver())
      return this.#setStatus("Nothing was changed, because this browser’s storage is too full to keep your code.");
    this.#load(this.#starterCode);
    // Undo then replaces the other version instead of duplicating it.
    if (hasCode) this.#saved.borrow();
    this.#leaveLink();
    this.#showOtherVersions();
    this.#result.replaceChildren();
    this.#setStatus(`This is the starter code.${hasCode ? " To get yours back, press “Swap versions.”" : ""}`);
    this.#editor.focus();
  }

  async openLink(): Promise<void> {
    const text = await unpack(location.hash.slice(getLinkPrefix(this.#data.id).length));
    this.#root.scrollIntoView();
    if (text === undefined) {
      this.#setStatus("This link is broken, so the editor still has your own code. Ask for the link again.");
      return;
    }
    // A link to the reader's own code is no different from their code.
    this.#linkedCode = text === this.#saved.stored ? undefined : text;
    this.#load(text);
    this.#showLinkedCode();
  }

  #showLinkedCode(): void {
    this.#saved.borrow();
    const backButton = make("button", { type: "button" }, "Back to my code");
    backButton.addEventListener("click", () => {
      this.#load(this.#saved.load() ?? this.#starterCode);
      this.#leaveLink();
      this.#setStatus("This is your own code.");
    });
    this.#setStatus("This code is from the link. Press “Test it” to run it.", backButton);
  }

  async test(): Promise<void> {
    if (this.#isTesting) return;
    const text = this.#editor.text();
    this.#editor.markLine(undefined);
    if (text.length > maxCodeLength) {
      this.#setStatus(`Your code is ${text.length} characters long, but the limit is ${maxCodeLength}. Shorten it.`);
      return;
    }
    this.#isTesting = true;
    this.#result.replaceChildren();
    this.#setStatus("Testing…");
    try {
      this.#show(await this.#judge(text), text);
    } catch (error) {
      this.#setStatus(error instanceof Error ? error.message : String(error));
    }
    this.#isTesting = false;
  }

  async #judge(text: string): Promise<Verdict> {
    const compiler = await trackImport(import("./to-script.ts")).catch(() => undefined);
    if (compiler === undefined) throw new Error(loadFailure);
    const compiled = compiler.toScript(text);
    if ("message" in compiled) return { kind: "error", ...compiled };
    const { code, names } = compiled;
    const script = await fetch(siteUrl(`/exercises/${this.#data.id}.js`)).catch(() => undefined);
    if (script?.ok !== true) throw new Error(loadFailure);
    const userScript = `globalThis.userCode=${code};`;
    const lines = text.split("\n").length;
    let outcome: Extract<WorkerResponse, { kind: "verdict" | "thrown" }> | undefined;
    await runIsolated(`${userScript}\n${await script.text()}\n//# sourceURL=exercise.ts`, { lines, names }, (data) => {
      const response = data as WorkerResponse;
      if (response.kind === "progress") this.#setStatus(`Testing… ${response.done} of ${response.of} random runs`);
      if (response.kind === "verdict" || response.kind === "thrown") outcome = response;
      return outcome !== undefined;
    });
    if (outcome === undefined)
      return { kind: "error", message: "Your code didn't finish, so the page stopped it. Check for an infinite loop" };
    if (outcome.kind === "verdict") return outcome.verdict;
    const { message = "Your code couldn't start, and the browser didn't say why", line = 0 } =
      outcome.message === undefined
        ? ((await trackImport(import("./syntax-error.ts"))).findSyntaxError(userScript) ?? {})
        : outcome;
    return { kind: "error", message, line: line >= 1 && line <= lines ? line : undefined };
  }

  #show(verdict: Verdict, text: string): void {
    this.#editor.markLine(verdict.kind === "solved" ? undefined : verdict.line);
    // A colleague's solution passes the tests, but the reader hasn't solved anything.
    if (verdict.kind === "solved" && text !== this.#linkedCode) {
      storeItem(getSolvedKey(this.#data.id), new Date().toISOString());
      this.#root.querySelector<HTMLElement>(".ex-done")!.hidden = false;
    }
    const headline = showVerdict(this.#result, verdict, {
      data: this.#data,
      text,
      pitfalls: findPitfalls(text),
      solution: this.#root.querySelector(".ex-solution pre")!.textContent,
      link: async () => {
        const url = new URL(location.href);
        url.search = "";
        url.hash = getLinkPrefix(this.#data.id) + (await pack(text));
        return url.href;
      },
      goToLine: (line) => {
        this.#editor.markLine(line);
        this.#editor.focus();
      },
    });
    // The headline is visible below, so only screen readers need it here.
    this.#setStatus("", make("span", { class: "sr-only" }, headline));
  }

  get #result(): HTMLElement {
    return this.#root.querySelector<HTMLElement>(".ex-result")!;
  }

  #setStatus(text: string, ...more: readonly Node[]): void {
    this.#root.querySelector("[role=status]")!.replaceChildren(text, ...(more.length === 0 ? [] : [" ", ...more]));
  }
}
