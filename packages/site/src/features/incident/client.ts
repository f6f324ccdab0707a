/** Plays an embedded incident. The page has a still picture, so the player only loads when the reader asks. */
import { trackImport } from "../../shared/track-import.ts";
import type { IncidentPlayer } from "./player.ts";

for (const view of document.querySelectorAll<HTMLElement>("fieldbook-incident")) {
  const runs = [...view.querySelectorAll<HTMLElement>(".incident-run")];
  let player: Promise<IncidentPlayer> | undefined;
  const withPlayer = async (run: HTMLElement, action: (ready: IncidentPlayer) => void): Promise<void> => {
    const note = run.querySelector(".incident-now")!;
    try {
      if (player === undefined) note.textContent = "Loading…";
      action(await (player ??= trackImport(import("./player.ts")).then(({ loadPlayer }) => loadPlayer(runs))));
    } catch (error) {
      player = undefined;
      note.textContent = `Can't play it. ${error instanceof Error ? error.message : String(error)}`;
    }
  };
  for (const run of runs) {
    const slider = run.querySelector("input")!;
    slider.addEventListener("input", () => {
      const frame = slider.valueAsNumber;
      void withPlayer(run, (ready) => ready.seek(frame));
    });
    run.querySelector("button")!.addEventListener("click", () => void withPlayer(run, (ready) => ready.toggle()));
  }
}
