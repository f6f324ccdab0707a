/** A track's page: each step's result, passes from a link, and sharing. */
import { describeStepResult, readStepResult } from "@fieldbook/content/progress";
import { copyCode } from "../../shared/copy-code.ts";
import { make } from "../../shared/dom.ts";
import { hasAccount } from "../../shared/storage.ts";
import { browserWork, watchProgress } from "../course/progress.ts";
import { showPassOffer } from "./pass-offer.ts";
import { formatCount, formatProgressText } from "./progress-text.ts";
import { showSharing } from "./sharing.ts";
import type { TrackData } from "./track-data.ts";

const page = document.querySelector<HTMLElement>("[data-track-page]")!;
const track = JSON.parse(page.dataset["trackPage"]!) as TrackData;
const getField = (name: string): HTMLElement => page.querySelector(`[data-field="${name}"]`)!;
const resultFields = page.querySelectorAll<HTMLElement>('[data-field="result"]');

watchProgress(() => {
  getField("count").textContent = formatCount(track, browserWork);
  getField("text").textContent = formatProgressText(track, browserWork);
  for (const [index, step] of track.steps.entries()) {
    const result = readStepResult(step.keys, browserWork);
    const { summary = "", detail = "" } = result === undefined ? {} : describeStepResult(step, result);
    resultFields[index]!.replaceChildren(
      make("span", { "data-state": result?.state }, summary),
      make("small", {}, detail),
    );
  }
});

getField("copy").addEventListener("click", () => {
  // The learner sees what they're about to send, and can select it if the clipboard is blocked.
  getField("text").hidden = false;
  void copyCode(getField("text"), getField("copied"));
});

const offerPasses = (): void => showPassOffer(getField("offer"), track);
// Browsers don't reload when only the fragment changes.
addEventListener("hashchange", offerPasses);
offerPasses();

if (hasAccount()) showSharing(getField("sharing"), track.id);
