import { markup } from "../../drawing/dashboard/markup.ts";
import { patch } from "../../drawing/dashboard/patch.ts";
import { stillWidths } from "../../drawing/scene/player-markup.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import type { CardSession } from "./card-session.ts";
import type { Card, CardContext, CardControls, CardView, Hint, Moves } from "./card.ts";

const { card: text } = uiText;

/** The time between two moves of a replay. */
const replayStepMs = 900;

const prefersStill = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

interface DrawOptions {
  readonly isAnimated?: boolean;
  /** Whether the reader just made the last move, which counts if it solves the card. */
  readonly isOwnMove?: boolean;
}

/** Draws one card in the browser, and applies the reader's moves to it. */
export class CardPlayer implements CardControls {
  readonly #root: HTMLElement;
  readonly #card: Card;
  readonly #session: CardSession;
  readonly #getSession: (id: string) => CardSession;
  /** Goes up with every input, so that a slow load, hint, or replay can tell that it's out of date. */
  #turn = 0;
  /** The part of the moves that a replay has reached. */
  #replayed: Moves | undefined;
  #isPassed = false;
  #hint: Hint | undefined;
  #hintCount = 0;
  /** Whether a move of the reader's is still waiting for its result. */
  #hasPendingMove = false;

  constructor(root: HTMLElement, card: Card, getSession: (id: string) => CardSession) {
    this.#root = root;
    this.#card = card;
    this.#getSession = getSession;
    this.#session = getSession(root.dataset["card"]!);
    root.toggleAttribute("data-earned", this.#session.wasSolved);
  }

  /** The moves on screen. */
  get moves(): Moves {
    if (this.#showsAnswer) return this.#card.still ?? this.#card.solution;
    return this.#replayed ?? this.#session.moves;
  }

  get #showsAnswer(): boolean {
    return this.#isPassed && !this.#session.isTouched;
  }

  move(move: string, replaces?: string): void {
    this.#adoptShownMoves();
    if (!this.#session.add(move, replaces)) this.#hint = { text: text.tooManyMoves };
    void this.#draw({ isAnimated: true, isOwnMove: true });
  }

  jump(moves: Moves): void {
    this.#interrupt();
    this.#session.replace(moves);
    void this.#draw();
  }

  /** @param isAnswer Whether the moves are the card's solution, and not the reader's. */
  replay(moves: Moves, isAnswer = false): void {
    this.#interrupt();
    this.#session.replace(moves, isAnswer);
    void (prefersStill() ? this.#draw() : this.#playThrough(moves));
  }

  undo(): void {
    this.#interrupt();
    this.#session.undo();
    void this.#draw();
  }

  hint(): void {
    this.#adoptShownMoves();
    this.#session.touch();
    const turn = this.#turn;
    void this.#report(async () => {
      await this.#card.load?.(this.moves, this.#getContext(false));
      const hint = await this.#card.hint(this.moves, this.#hintCount, this.#getContext(false));
      if (turn !== this.#turn) return;
      this.#hint = hint;
      this.#hintCount += 1;
      await this.#draw();
    });
  }

  /** Draws the card again, because its width or another card's moves have changed. */
  refresh(): void {
    void this.#draw();
  }

  /** Reports whether the reader has scrolled on to the card's explanation. */
  setPassed(isPassed: boolean): void {
    if (isPassed === this.#isPassed) return;
    this.#isPassed = isPassed;
    if (!this.#session.isTouched) this.refresh();
  }

  #interrupt(): void {
    this.#turn += 1;
    this.#replayed = undefined;
    this.#hint = undefined;
    this.#hasPendingMove = false;
  }

  /** A move applies to the picture that the reader sees, even partway through a replay. */
  #adoptShownMoves(): void {
    const shown = this.moves;
    this.#interrupt();
    if (shown !== this.#session.moves)
      this.#session.replace(shown, this.#showsAnswer && this.#card.still === undefined);
  }

  async #playThrough(moves: Moves): Promise<void> {
    const turn = this.#turn;
    for (let count = 0; count <= moves.length && turn === this.#turn; count += 1) {
      this.#replayed = count < moves.length ? moves.slice(0, count) : undefined;
      await this.#draw({ isAnimated: count > 0 });
      await new Promise((resolve) => setTimeout(resolve, replayStepMs));
    }
  }

  #find(part: string): HTMLElement {
    return this.#root.querySelector(`.card-live .${part}`)!;
  }

  #getContext(isAnimated: boolean): CardContext {
    return {
      width: this.#find("card-picture").clientWidth || stillWidths.wide,
      isStill: false,
      isAnimated: isAnimated && !prefersStill(),
      movesOf: (id) => this.#getSession(id).moves,
    };
  }

  /** Runs a subject's code, and shows the reader any error. */
  async #report(action: () => Promise<void>): Promise<void> {
    this.#find("scene-alert").textContent = "";
    try {
      await action();
    } catch (error) {
      this.#find("scene-alert").textContent = text.failed(error instanceof Error ? error.message : String(error));
      this.#find("card-picture").ariaBusy = null;
      this.#enableTools();
    }
  }

  #draw({ isAnimated = false, isOwnMove = false }: DrawOptions = {}): Promise<void> {
    const { moves } = this;
    this.#hasPendingMove ||= isOwnMove;
    return this.#report(async () => {
      if (this.#card.load !== undefined) {
        this.#find("card-picture").ariaBusy = "true";
        await this.#card.load(moves, this.#getContext(isAnimated));
        if (moves !== this.moves) return;
        this.#find("card-picture").ariaBusy = null;
      }
      const view = this.#card.view(moves, this.#getContext(isAnimated));
      if (this.#hasPendingMove && view.isSolved && !this.#root.hasAttribute("data-solved"))
        this.#session.markSolved(view.result);
      this.#hasPendingMove = false;
      this.#show(view);
    });
  }

  #show({ picture, feedback, isSolved, isUngraded, isOneOfMany, goal = this.#card.goal, actions }: CardView): void {
    const focused = this.#root.contains(document.activeElement) ? document.activeElement : null;
    const isEarned = this.#session.wasSolved && (isSolved || isOneOfMany !== true);
    this.#root.toggleAttribute("data-solved", isSolved);
    this.#root.toggleAttribute("data-earned", isEarned);
    this.#root.toggleAttribute("data-answer", this.#showsAnswer);
    const verdict = isEarned && !this.#showsAnswer && !this.#session.isBorrowed ? text.solved : text.answer;
    const hasVerdict = isUngraded !== true && (isSolved || this.#showsAnswer);
    const lead = hasVerdict && markup`<b class="card-verdict">${verdict}</b> `;
    const note = hasVerdict && this.#session.isFromLink && !this.#session.wasSolved && markup`<p>${text.fromLink}</p>`;
    const hint = this.#hint && markup`<p class="card-hint"><b>${text.hint}:</b> ${this.#hint.text}</p>`;
    this.#find("card-goal").textContent = goal;
    patch(this.#find("card-picture"), picture);
    patch(this.#find("card-feedback"), hint ?? markup`<div>${lead}${feedback}${note}</div>`);
    patch(this.#find("card-actions"), actions ?? "");
    this.#enableTools();
    this.#findControl(this.#hint?.move)?.setAttribute("data-hinted", "");
    this.#card.afterDraw?.(this.#find("card-picture"));
    const active = document.activeElement;
    if (focused === null || (this.#root.contains(active) && active?.checkVisibility() === true)) return;
    const same = this.#findControl(focused.getAttribute("data-move") ?? undefined);
    const next = same ?? this.#card.findNextControl?.(this.#find("card-picture"));
    (next ?? this.#find("card-goal")).focus({ preventScroll: true });
  }

  #findControl(move: string | undefined): HTMLElement | undefined {
    const controls = [...this.#root.querySelectorAll<HTMLElement>(".card-live [data-move]:not(:disabled)")];
    return move === undefined ? undefined : controls.find(({ dataset }) => dataset["move"] === move);
  }

  /** Uses `aria-disabled`, because a button that becomes `disabled` loses the focus. */
  #enableTools(): void {
    const find = (action: string): HTMLElement => this.#root.querySelector(`[data-card-action="${action}"]`)!;
    find("undo").ariaDisabled = String(!this.#session.canUndo);
    find("reset").ariaDisabled = String(
      this.moves.length === (this.#card.findProblem?.(this.moves)?.start.length ?? 0),
    );
    find("reset").textContent = this.#showsAnswer ? text.tryIt : uiText.stage.startOver;
    find("link").textContent = text.copyLink;
    find("challenge").textContent = text.challenge;
    for (const field of this.#root.querySelectorAll(".card-link")) field.remove();
  }
}
