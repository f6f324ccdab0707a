/** Asks before it adds the passes in a link, because anyone can send one. */
import { findLaterPass, formatPassDay, parsePassLink, undatedPass } from "@fieldbook/content/progress";
import { make, makeButton } from "../../shared/dom.ts";
import { loadItem, storeItem } from "../../shared/storage.ts";
import { browserWork } from "../course/progress.ts";
import { matchPasses } from "./match-passes.ts";
import type { NewPass } from "./match-passes.ts";
import type { TrackData } from "./track-data.ts";

const reasons = {
  damaged: "This link is damaged, so nothing was added. Copy all of it, or print it again with the command below.",
  "other track": "This link has no pass for any of this track’s rehearsals, so nothing was added.",
  future: "This pass’s date is in the future, so it wasn’t added. Check your computer’s clock.",
  known: "Your progress already has the passes in this link.",
};

const describePass = ({ title, day }: NewPass): HTMLElement =>
  make("li", {}, day === undatedPass ? title : `${title}, on ${formatPassDay(day)}`);

/** Shows the offer in `box`, if the URL has one. */
export function showPassOffer(box: HTMLElement, track: TrackData): void {
  const passes = parsePassLink(location.hash);
  if (passes === undefined) return;
  const show = (...children: readonly HTMLElement[]): void => {
    box.replaceChildren(...children);
    box.hidden = false;
    box.focus();
  };
  const finish = (message: string): void => {
    // Otherwise, a learner who sends this page's URL to someone would send their pass with it.
    history.replaceState(history.state, "", location.pathname);
    show(make("p", { role: "status" }, message));
  };
  const matched = passes === "damaged" ? passes : matchPasses(passes, track, browserWork, Date.now());
  if (typeof matched === "string") return finish(reasons[matched]);
  const isOne = matched.length === 1;
  const problem = make("p", { role: "alert" });
  const add = (): void => {
    // A sync or another tab may have brought a later pass since the offer appeared.
    for (const { key, day } of matched) storeItem(key, findLaterPass(loadItem(key) ?? day, day));
    if (matched.every(({ key, day }) => findLaterPass(loadItem(key) ?? "", day) === loadItem(key)))
      finish(isOne ? "Your pass was added." : "Your passes were added.");
    else problem.textContent = "This browser’s storage is blocked or full. Allow site data, then try again.";
  };
  show(
    make(
      "p",
      {},
      make("b", {}, `This link has ${isOne ? "a pass" : `${matched.length} passes`}.`),
      ` If you played ${isOne ? "it, add it" : "them, add them"} to your progress.`,
    ),
    make("ul", {}, ...matched.map(describePass)),
    make(
      "p",
      { class: "track-actions" },
      makeButton(isOne ? "Add my pass" : "Add my passes", add, { class: "button" }),
      makeButton(isOne ? "It isn’t mine" : "They aren’t mine", () => finish("Nothing was added.")),
    ),
    problem,
  );
}
