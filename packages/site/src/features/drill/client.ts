/** Plays an on-call drill. The simulation runs in a worker, and this script renders it and handles input. */
import {
  applyRole,
  formatPostmortem,
  getAttempt,
  isHardMode,
  joinTeam,
  listRoles,
  listTeamMoves,
  pickDrill,
  pickVariant,
  readMoves,
  serializeMoves,
} from "@fieldbook/drills";
import type { Drill, DrillState, Move, Role, Scores } from "@fieldbook/drills";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { patch } from "../../drawing/dashboard/patch.ts";
import { trackImport } from "../../shared/track-import.ts";
import { applyCommand } from "./apply-command.ts";
import { readChallenge } from "./challenge.ts";
import type { Challenge } from "./challenge.ts";
import { adjust, initialControls } from "./controls.ts";
import type { Controls, CopyResult } from "./controls.ts";
import { renderDebrief } from "./debrief-view.ts";
import type { DrillData } from "./drill-data.ts";
import { formatAnnouncement, renderConsole, renderPaged } from "./drill-view.ts";
import { decodeFragment, formatFragment } from "./fragment.ts";
import { renderButton } from "./parts.ts";
import { SavedRun } from "./saved-run.ts";
import { storeResult } from "./store-result.ts";
import { getRoleLink, renderDrillOver } from "./team-view.ts";
import { shouldFollow, TeamWindows } from "./team-windows.ts";
import type { TeamUpdate } from "./team-windows.ts";
import { isDecisionMaker } from "./view-state.ts";
import type { ViewState } from "./view-state.ts";
import type { WorkerRequest, WorkerResponse } from "./worker.ts";

/** URL fragments that open a document instead of the drill: the walkthrough, team rules, and facilitator's sheet. */
const documentFragments = new Set(["read", "team", "sheet"]);

const { title } = document;
/** The width at which the palette moves next to the graphs, and the width it takes. Must match the stylesheet. */
const sidebarBreakpoint = 1_024;
const sideWidth = 332;
const cardPadding = 26;
/** The exclusive upper bound for attempt numbers in links. */
const maxAttempts = 1_000;

class Player {
  readonly #root: HTMLElement;
  readonly #data: DrillData;
  readonly #container: HTMLElement;
  readonly #live = document.createElement("p");
  readonly #worker = new Worker(new URL("./worker.ts", import.meta.url), { type: "module" });
  readonly #windows: TeamWindows;
  #saved: SavedRun;
  /** The player's role in team play. The drill then has only that role's panels. */
  #role: Role | undefined;
  #drill: Drill;
  #moves: readonly Move[] = [];
  /** The attempt to start when the player acknowledges the page. */
  #nextAttempt = 0;
  #challenge: Challenge | undefined;
  #controls: Controls = initialControls;
  #state: DrillState | undefined;
  #scores: Scores | undefined;
  #playground: { readonly attempt: number; url?: string | undefined } | undefined;
  /** Outstanding worker requests. Only the last response is rendered, because an earlier one would steal focus. */
  #pendingRequests = 0;
  #width = 0;
  #busyTimer: ReturnType<typeof setTimeout> | undefined;
  /** Selectors for the element to focus after the next render, in order of preference. */
  #focus: readonly string[] = [];

  constructor(root: HTMLElement) {
    this.#root = root;
    this.#data = JSON.parse(root.querySelector("script")!.textContent) as DrillData;
    this.#drill = this.#data.drill;
    this.#saved = new SavedRun(this.#data.id);
    this.#container = root.querySelector<HTMLElement>(".oc-play")!;
    this.#live.className = "oc-visually-hidden";
    this.#live.setAttribute("role", "status");
    this.#worker.addEventListener("message", ({ data }: MessageEvent<WorkerResponse>) => this.#show(data));
    this.#worker.addEventListener("error", () => this.#fail());
    this.#windows = new TeamWindows(this.#data.id, {
      catchUp: () => (this.#role !== undefined && this.#state?.phase === "working" ? this.#toUpdate("") : undefined),
      follow: (update) => this.#join(update),
    });
    this.#setRole(undefined);
    this.#container.addEventListener("click", ({ target }) => {
      const command = (target as Element).closest("button")?.dataset["do"];
      if (command !== undefined) this.#handleCommand(command);
    });
    this.#container.addEventListener("keydown", ({ key }) => {
      if (key === "Escape") this.#handleCommand(this.#controls.isStatusOpen === true ? "status" : "cancel");
    });
    this.#container.addEventListener("input", ({ target }) => {
      if (target instanceof HTMLTextAreaElement) this.#saved.saveNote(target.value);
    });
    addEventListener("storage", () => this.#showStored());
    addEventListener("hashchange", () => this.#followFragment());
    new ResizeObserver(() => this.#resize()).observe(root);
  }

  start(): void {
    this.#container.after(this.#live);
    this.#followFragment(true);
  }

  /** Renders the state in the URL fragment, such as "#team" or "#as.scribe,phone,wait". */
  #followFragment(isFirst = false): void {
    const fragment = decodeFragment(location.hash);
    const wasDocument = this.#root.dataset["text"] !== undefined;
    if (documentFragments.has(fragment)) return this.#showDocument(fragment);
    // The skip link points at the title, and following it must not discard the drill.
    if (fragment === "_top" && !isFirst) return wasDocument ? undefined : this.#updateLink();
    delete this.#root.dataset["text"];
    const id = /^as\.([^,]*)/.exec(fragment)?.[1];
    const roleChanged = id !== this.#role?.id;
    if (roleChanged) this.#setRole(listRoles(this.#data.drill).find((role) => role.id === id));
    const moves = readMoves(fragment, this.#drill);
    const challenge = readChallenge(fragment);
    const isSame = formatFragment(challenge, moves) === this.#fragment;
    if (!isFirst && !wasDocument && !roleChanged && isSame) return;
    this.#challenge = challenge;
    if (!isFirst) this.#focus = ["#oc-ask", "#oc-headline"];
    // A team's devices don't communicate, so they all have to start with the same attempt.
    this.#nextAttempt = this.#role === undefined ? (challenge?.attempt ?? this.#saved.nextAttempt) : 0;
    this.#controls = initialControls;
    this.#state = undefined;
    this.#play(moves);
    if (this.#role !== undefined && moves.length === 0) this.#windows.join();
  }

  /** Shows a run or a note that came from another tab or from the reader's account. */
  #showStored(): void {
    if (this.#moves.length === 0 && this.#root.dataset["text"] === undefined) this.#drawPaged();
    const note = this.#container.querySelector("textarea");
    if (note !== null && this.#saved.hasNewNote) note.value = this.#saved.loadNote();
  }

  /** Returns the team's moves in link format, or an empty string in solo play. */
  #teamMoves(): string {
    return this.#role === undefined ? "" : serializeMoves(listTeamMoves(this.#moves));
  }

  get #fragment(): string {
    return formatFragment(this.#challenge, this.#moves);
  }

  #toUpdate(before: string): TeamUpdate {
    return { before, after: this.#teamMoves(), isOwn: this.#saved.isOwn(this.#fragment) };
  }

  #join(update: TeamUpdate): void {
    if (this.#role === undefined || this.#root.dataset["text"] !== undefined) return;
    if (!shouldFollow(this.#teamMoves(), update)) return;
    const [before, team] = [this.#fragment, update.after];
    this.#controls = { ...this.#controls, selection: {} };
    if (team === "") this.#nextAttempt = (getAttempt(this.#moves) + 1) % maxAttempts;
    this.#play(joinTeam(this.#moves, readMoves(team, this.#drill)));
    if (update.isOwn) this.#saved.start(this.#fragment);
    else if (team !== "") this.#saved.advance(before, this.#fragment);
  }

  #setRole(role: Role | undefined): void {
    this.#role = role;
    this.#saved = new SavedRun(this.#data.id, role?.id);
    this.#drill = applyRole(this.#data.drill, role);
    // One person may play several roles in separate windows, so each title names its role.
    document.title = role === undefined ? title : `${role.name}: ${title}`;
    this.#send({ drill: this.#drill, outcomes: this.#data.outcomes });
  }

  #showDocument(text: string): void {
    this.#root.dataset["text"] = text;
    // Only the facilitator sees every answer expanded.
    for (const details of this.#root.querySelectorAll("details")) details.open = text === "sheet";
    for (const element of this.#root.querySelectorAll(".oc-url")) {
      element.textContent = `${location.origin}${location.pathname}#team`;
    }
    this.#focus = ["a"];
    this.#draw(
      markup`<p class="oc-buttons">${text === "sheet" && renderButton("print", "Print")}<a href="#">Play the drill</a></p>`,
    );
  }

  #send(request: WorkerRequest): void {
    this.#worker.postMessage(request);
  }

  #updateLink(): void {
    const moves = this.#fragment;
    const solo = moves === "" ? location.pathname + location.search : `#${moves}`;
    history.replaceState(history.state, "", this.#role === undefined ? solo : getRoleLink(this.#role, moves));
  }

  /** Sends the moves to the worker. The page is shown immediately, while the simulation warms up. */
  #play(moves: readonly Move[]): void {
    this.#moves = moves;
    this.#updateLink();
    this.#setBusy(moves.length > 0);
    if (moves.length === 0) {
      this.#state = undefined;
      this.#drawPaged();
      return this.#send({ likely: [this.#acknowledgment()] });
    }
    if (this.#state === undefined) patch(this.#container, markup`<p class="oc-splash">Loading the console…</p>`);
    this.#send({ moves });
    this.#pendingRequests += 1;
  }

  #acknowledgment(hard = false): Move {
    return { kind: "acknowledge", attempt: this.#nextAttempt, hard };
  }

  /** Shows the busy state only for slow responses, because restyling every button takes as long as a fast one. */
  #setBusy(isBusy: boolean): void {
    clearTimeout(this.#busyTimer);
    if (isBusy) this.#busyTimer = setTimeout(() => this.#container.setAttribute("aria-busy", "true"), 300);
    else this.#container.removeAttribute("aria-busy");
  }

  #fail(): void {
    this.#setBusy(false);
    this.#container.replaceChildren();
    this.#live.className = "";
    this.#live.textContent = "The simulation failed in this browser. You can read the walkthrough below.";
    this.#root.dataset["text"] = "read";
  }

  #show(response: WorkerResponse): void {
    if ("state" in response) this.#pendingRequests -= 1;
    if (this.#pendingRequests > 0 || this.#moves.length === 0) return;
    this.#scores = response.scores;
    if (!("state" in response)) {
      this.#live.textContent = "The replays have finished.";
      return this.#redraw();
    }
    const { state } = response;
    // Focus the next question, however the incident response ended.
    if (this.#state !== undefined && state.phase !== this.#state.phase) this.#focus = ["#oc-ask", "#oc-headline"];
    // Opening a debrief's link finishes nothing.
    const hasFinished = this.#state !== undefined && this.#state.debrief === undefined && state.debrief !== undefined;
    if (hasFinished && this.#saved.counts(this.#fragment)) storeResult(this.#data, this.#moves, state.debrief);
    if (hasFinished && !this.#saved.isOwn(this.#fragment)) this.#controls = { ...this.#controls, isFromLink: true };
    if (state.phase !== "working" && !isDecisionMaker(this.#role)) this.#saved.end(this.#fragment);
    this.#state = state;
    this.#setBusy(false);
    if (state.debrief !== undefined) void this.#linkPlayground();
    this.#redraw();
    this.#live.textContent = state.phase === "working" ? formatAnnouncement(this.#view(state)) : "";
  }

  /** Loads the graph writer only for a finished drill, because it's large and the graph includes the fault. */
  async #linkPlayground(): Promise<void> {
    const attempt = getAttempt(this.#moves);
    if (this.#playground?.attempt === attempt) return;
    this.#playground = { attempt };
    const link = this.#playground;
    const { buildPlaygroundUrl } = await trackImport(import("./playground-link.ts"));
    link.url = await buildPlaygroundUrl(pickVariant(this.#data.drill, attempt));
    this.#redraw();
  }

  #view(state: DrillState): ViewState {
    return {
      drill: pickDrill(this.#drill, this.#moves),
      attempt: getAttempt(this.#moves),
      isHard: isHardMode(this.#moves),
      challenge: this.#challenge,
      role: this.#role,
      teamMoves: this.#teamMoves(),
      state,
      controls: this.#controls,
      mapWidth: this.#width - cardPadding - (this.#width >= sidebarBreakpoint ? sideWidth : 0),
    };
  }

  #redraw(): void {
    if (this.#state === undefined || this.#pendingRequests > 0 || this.#root.dataset["text"] !== undefined) return;
    const { phase } = this.#state;
    const view = this.#view(this.#state);
    if (phase === "paged") return this.#drawPaged();
    if (phase !== "working" && !isDecisionMaker(this.#role)) return this.#draw(renderDrillOver());
    if (phase !== "debrief") return this.#draw(renderConsole(view));
    const next = document.querySelector<HTMLAnchorElement>('.step-end [rel="next"]')?.href;
    const fullView = { ...view, drill: pickDrill(this.#data.drill, this.#moves) };
    this.#draw(renderDebrief(this.#data, fullView, { scores: this.#scores, next, playground: this.#playground?.url }));
  }

  #drawPaged(): void {
    const { fragment, isUnfinished } = this.#saved;
    const saved = fragment === undefined ? undefined : { isUnfinished };
    this.#draw(renderPaged(this.#drill, this.#role, true, this.#challenge, saved));
  }

  #draw(content: Markup): void {
    const previousNote = this.#container.querySelector("textarea");
    patch(this.#container, content);
    const note = this.#container.querySelector("textarea");
    if (note !== null && note !== previousNote) note.value = this.#saved.loadNote();
    const candidates = this.#focus.flatMap((selector) => this.#container.querySelector<HTMLElement>(selector) ?? []);
    this.#focus = [];
    candidates[0]?.focus();
  }

  #resize(): void {
    if (this.#root.clientWidth === this.#width) return;
    this.#width = this.#root.clientWidth;
    this.#redraw();
  }

  #handleCommand(command: string): void {
    const [, name = "", value = ""] = /^([^.]*)\.?(.*)$/s.exec(command)!;
    if (name === "copy") return void this.#copyPostmortem();
    if (name === "share") return void this.#copyChallenge(value);
    const saved = this.#saved.fragment ?? "";
    if (name === "resume") return location.replace(this.#role ? getRoleLink(this.#role, saved) : `#${saved}`);
    const replacesRun = name === "phone" && this.#saved.isUnfinished;
    if (replacesRun && !confirm("Start a new run? This deletes your unfinished run of this drill.")) return;
    if (name === "print") return print();
    const adjusted = adjust(pickDrill(this.#drill, this.#moves), this.#controls, name, value);
    if (adjusted === undefined) return this.#move(name, value);
    const { action } = adjusted.controls.selection;
    // Simulate the action while the player decides whether to run it.
    if (action !== undefined && action !== this.#controls.selection.action) {
      this.#send({ likely: [...this.#moves, { kind: "act", id: action }] });
    }
    this.#controls = adjusted.controls;
    this.#focus = adjusted.focus;
    this.#redraw();
  }

  /** Handles a command that changes the moves. */
  #move(name: string, value: string): void {
    // Copied text describes the previous result.
    const { selection, challengeLink: _link, postmortem: _text, ...rest } = this.#controls;
    const moves =
      name === "phone" ? [this.#acknowledgment(value === "hard")] : applyCommand(this.#moves, selection, name, value);
    // Waiting or reading keeps a chosen action, so that it's never dropped without the player noticing.
    const keepsSelection = name === "wait" || name === "look" || name === "tell";
    this.#controls = { ...rest, selection: keepsSelection ? selection : {}, isStatusOpen: false };
    const targets: Readonly<Record<string, string>> = {
      wait: '[data-do="wait"]',
      undo: '[data-do="undo"]',
      run: "#oc-done",
      tell: '[data-do="status"]',
      look: `#${CSS.escape(`oc-panel-${value}`)}`,
    };
    this.#focus = [targets[name] ?? "#oc-ask", "#oc-headline"];
    if (name === "again") {
      this.#challenge = undefined;
      this.#controls = initialControls;
      this.#nextAttempt = (getAttempt(this.#moves) + 1) % maxAttempts;
    }
    if (name === "phone" && this.#role === undefined) this.#saved.setNextAttempt((this.#nextAttempt + 1) % maxAttempts);
    const [before, teamBefore] = [this.#fragment, this.#teamMoves()];
    this.#play(moves);
    if (name === "phone") this.#saved.start(this.#fragment);
    else if (name !== "again") this.#saved.advance(before, this.#fragment);
    if (this.#role !== undefined) this.#windows.post(this.#toUpdate(teamBefore));
  }

  async #copyChallenge(fragment: string): Promise<void> {
    const text = new URL(`#${fragment}`, location.href).href;
    this.#controls = { ...this.#controls, challengeLink: await this.#copy(text, "link", "#oc-link") };
    this.#redraw();
  }

  /** The clipboard needs HTTPS and the user's permission. Without them, the page shows the text at `fallback`. */
  async #copy(text: string, name: string, fallback: string): Promise<CopyResult> {
    try {
      await navigator.clipboard.writeText(text);
      this.#live.textContent = `Copied the ${name}.`;
      return { isCopied: true, text };
    } catch {
      this.#focus = [fallback];
      return { isCopied: false, text };
    }
  }

  async #copyPostmortem(): Promise<void> {
    const reflection = this.#container.querySelector<HTMLTextAreaElement>("#oc-belief")!.value;
    const text = formatPostmortem(
      this.#data.drill,
      this.#moves,
      { ...this.#state!.debrief!, ...this.#scores! },
      reflection,
    );
    this.#controls = { ...this.#controls, postmortem: await this.#copy(text, "postmortem", "#oc-text") };
    this.#redraw();
  }
}

for (const root of document.querySelectorAll<HTMLElement>("fieldbook-drill")) new Player(root).start();
