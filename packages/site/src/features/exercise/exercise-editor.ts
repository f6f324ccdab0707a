import type { Verdict } from "@fieldbook/exercises/course";
import { make } from "../../shared/dom.ts";
import { deleteItem, storeItem, loadItem } from "../../shared/storage.ts";
import { maxCodeLength, pack, unpack } from "../../shared/code-link.ts";
import { trackImport } from "../../shared/track-import.ts";
import { openEditor } from "./editor.ts";
import type { Editor } from "./editor.ts";
import { getDraftKey, getLinkPrefix, getSolvedKey } from "./exercise-data.ts";
import type { ExerciseData } from "./exercise-data.ts";
import { keepOtherVersion, renderOtherVersions } from "./other-versions.ts";
import { findPitfalls } from "./pitfalls.ts";
import { runIsolated } from "./sandbox.ts";
import { toScript } from "./to-script.ts";
import { showVerdict } from "./verdict-view.ts";
import type { WorkerResponse } from "./worker.ts";
import { siteUrl } from "../../shared/site-root.ts";

/** One exercise's editor, with its draft, link, and test actions. */
export class ExerciseEditor {
  readonly #root: HTMLElement;
  readonly #data: ExerciseData;
  readonly #starterCode: string;
  readonly #editor: Editor;
  readonly #otherVersions = make("div", { class: "ex-other-versions" });
  /** The stored code that this editor last read or wrote. */
  #draft: string | undefined;
  #isTesting = false;
  /** Code from a link doesn't replace the reader's draft until they edit it. */
  #showsLink = false;
  /** A link's code, until it's edited. Undo can bring it back after “Back to my code.” */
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
    this.#draft = loadItem(getDraftKey(this.#data.id));
    this.#editor = openEditor(host, {
      text: this.#draft ?? this.#starterCode,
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
    const key = getDraftKey(this.#data.id);
    const isFromLink = this.#showsLink || text === this.#linkedCode;
    if (!isFromLink || this.#setDraftAside(text)) storeItem(key, text);
    this.#draft = loadItem(key);
    if (this.#draft === text) this.#setStatus("", make("span", { "data-save-status": true }, "Saved on this device."));
    else this.#setStatus("Not saved. This browser’s storage is blocked or full, so copy your code before you leave.");
  }

  /** Keeps the reader's own code as another version. Returns whether it's now safe to replace. */
  #setDraftAside(replacement: string): boolean {
    const own = loadItem(getDraftKey(this.#data.id));
    if (own !== undefined && own !== replacement && !keepOtherVersion(this.#data.id, own)) return false;
    this.#linkedCode = undefined;
    this.#leaveLink();
    this.#showOtherVersions();
    return true;
  }

  #leaveLink(): void {
    this.#showsLink = false;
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
    const draft = loadItem(getDraftKey(this.#data.id));
    if (this.#showsLink || draft === this.#draft) return;
    this.#draft = draft;
    this.#load(draft ?? this.#starterCode);
    this.#setStatus("Loaded your latest code.");
  }

  #showOtherVersions(): void {
    const swap = (code: string): string => {
      const current = loadItem(getDraftKey(this.#data.id)) ?? this.#starterCode;
      this.#leaveLink();
      this.#editor.replace(code);
      return current;
    };
    this.#otherVersions.replaceChildren(...renderOtherVersions(this.#data.id, swap));
  }

  edit(): void {
    this.#editor.focus();
  }

  /** Restores the starter code, keeping the reader's version in the undo history. */
  startOver(): void {
    this.#editor.replace(this.#starterCode);
    // The reader's own code couldn't be set aside.
    if (this.#showsLink) return;
    deleteItem(getDraftKey(this.#data.id));
    this.#draft = undefined;
    this.#result.replaceChildren();
    this.#setStatus("This is the starter code. To get yours back, press Ctrl+Z in the editor.");
    this.#editor.focus();
  }

  async openLink(): Promise<void> {
    const text = await unpack(location.hash.slice(getLinkPrefix(this.#data.id).length));
    this.#root.scrollIntoView();
    if (text === undefined) {
      this.#setStatus("This link is broken, so the editor still has your own code. Ask for the link again.");
      return;
    }
    this.#showsLink = true;
    this.#linkedCode = text;
    this.#load(text);
    const backButton = make("button", { type: "button" }, "Back to my code");
    backButton.addEventListener("click", () => {
      this.#draft = loadItem(getDraftKey(this.#data.id));
      this.#load(this.#draft ?? this.#starterCode);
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
    const { code, names, errorLine } = toScript(text);
    if (errorLine !== undefined) return { kind: "error", message: "This isn't valid TypeScript", line: errorLine };
    const script = await fetch(siteUrl(`/exercises/${this.#data.id}.js`)).catch(() => undefined);
    if (script?.ok !== true) throw new Error("The tests didn't load. Check your connection and try again.");
    const parameters = [...new Set([...names, "fieldbookRound"])].join(",");
    const userScript = `globalThis.userCode=(given)=>{"use strict";const{${parameters}}=given;${code}\n};`;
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
    if (verdict.kind === "solved") {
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
