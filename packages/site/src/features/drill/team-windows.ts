/** One change to the team's moves, which are in link format. */
export interface TeamUpdate {
  readonly before: string;
  readonly after: string;
  /** Whether the run was started in this browser, and not from someone else's link. */
  readonly isOwn: boolean;
}

/** An update, or a request for one from a window that just joined. */
type ChannelMessage = TeamUpdate | { readonly joins: true };

interface TeamWindow {
  /** Returns an update from no moves to the current ones, if the drill is running. */
  catchUp(): TeamUpdate | undefined;
  /** Called when another window makes or undoes a move. */
  follow(update: TeamUpdate): void;
}

/** A window only follows its own run, so that playing another team's link in a second window doesn't replace it. */
export const shouldFollow = (moves: string, { before, after }: TeamUpdate): boolean =>
  moves !== after && (moves === before || moves === "");

/**
 * Syncs the roles that are open in one browser, so that a player with several windows presses each button once. Nothing
 * is sent to other devices.
 */
export class TeamWindows {
  readonly #channel: BroadcastChannel;

  constructor(drillId: string, thisWindow: TeamWindow) {
    this.#channel = new BroadcastChannel(`on-call:${drillId}`);
    this.#channel.addEventListener("message", ({ data }: MessageEvent<ChannelMessage>) => {
      if ("after" in data) return thisWindow.follow(data);
      const update = thisWindow.catchUp();
      if (update !== undefined) this.post(update);
    });
  }

  /** Asks the other windows for the current moves. */
  join(): void {
    this.post({ joins: true });
  }

  post(message: ChannelMessage): void {
    this.#channel.postMessage(message);
  }
}
