import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { claims } from "@fieldbook/book";
import { repoPath } from "../../tools/shared/paths.mjs";
import { checkLayout, waitForStage } from "./layout.ts";
import { keys } from "./page.ts";
import type { Page } from "./page.ts";

/** Uses one feature as a reader would, and returns a summary of what it saw. It throws if the feature is broken. */
export type Journey = (page: Page) => Promise<string>;

const readSlider = (page: Page, selector: string): Promise<number> =>
  page.evaluate((target) => document.querySelector<HTMLInputElement>(target)!.valueAsNumber, selector);

async function playScene(page: Page): Promise<string> {
  await page.open("/c/dns-caches-hide-a-bad-rollout/");
  await page.scrollTo(".scene-picture");
  await page.read('.scene[data-drawn="0"] .scene-picture > svg');
  const start = await readSlider(page, ".scene-scrub");
  await page.waitUntil("the scene plays", async () => (await readSlider(page, ".scene-scrub")) > start);
  await page.click(".scene-slider [name=stale]");
  await page.press(keys.home);
  const result = await page.read(".scene-outcome", /Your settings: The bad change reaches 1 of 100 clusters/);
  await page.click(".scene-fixes label", "Query DNS directly");
  await page.read('.scene[data-drawn="1"] .scene-outcome', /Price: /);
  return result;
}

async function runClaim(page: Page): Promise<string> {
  const { id, experiment, parameters } = claims.find((claim) => claim.id === "dip-with-naive-retries")!;
  await page.open("/c/true-clocks-do-not-save-two-editors/");
  await page.click(".figure-card input");
  await page.press(keys.home);
  await page.read('[data-state="done"] .claim-row', /\b0%? undo/);
  await page.open(`/c/${id}/evidence/`);
  const trace = /Trace ([0-9a-f]{16})/.exec(await page.read(`#claim-${id} .claim-hash`))?.[1];
  const seed = Number(/Seed (\d+)/.exec(await page.read(`#claim-${id} .claim-note`))?.[1]);
  const expected = experiment.run(parameters, seed).traceHash;
  assert.equal(trace, expected, `The trace hash for seed ${seed} is ${trace}, but Node's is ${expected}.`);
  await page.waitUntil("the run's figure is drawn", () =>
    page.evaluate(() => document.querySelector(".claim-series svg") !== null),
  );
  // An evidence page has no discussion footer, and a static site has no discussion at all.
  await page.read(`#claim-${id} [data-thread-ui], [data-static-root] h1`);
  return `trace ${trace}, the same as Node's`;
}

async function search(page: Page): Promise<string> {
  await page.open("/about/");
  await page.click(".search-open");
  await page.click("#search-words");
  await page.type("hysteresis");
  const count = await page.read(".search-count", /results? for “hysteresis”/);
  await page.click(".search-results a", "hysteresis");
  await page.read(":target", /hysteresis/i);
  await page.back();
  await page.read(".search-count", /results? for “hysteresis”/);
  // Typing more checks that the field kept its text and still updates the results.
  await page.press(keys.end);
  await page.type(" loop");
  await page.read(".search-count", /“hysteresis loop”/);
  return count;
}

/** Runs in the page. */
const readReviewService = (): string => document.querySelector<HTMLInputElement>("[name=service]")!.value;

async function keepFieldsAfterBack(page: Page): Promise<string> {
  await page.open("/readiness-review/");
  await page.click("[name=service]");
  await page.type("shop");
  await page.open("/about/");
  await page.back();
  // keep-fields.ts removes the attribute while the page is cached, and has to restore it.
  await page.read('readiness-review form[autocomplete="off"]');
  assert.equal(await page.evaluate(readReviewService), "shop", "Back cleared the readiness review.");

  const slider = ".scene-slider [name=stale]";
  // Another journey may have left this scene on a fix.
  await page.evaluate(() => localStorage.clear());
  await page.open("/c/dns-caches-hide-a-bad-rollout/");
  await page.click(slider, "", 0.25);
  await page.read(".scene-outcome", /Your settings/);
  const position = await readSlider(page, slider);
  await page.evaluate(() => localStorage.clear());
  await page.open("/about/");
  await page.back();
  // With nothing stored, a reloaded page would show the default settings, so this also checks that the page was resumed.
  await page.read(".scene-outcome", /Your settings/);
  assert.equal(await readSlider(page, slider), position, "Back moved the slider.");
  return `kept the readiness review's service name and the slider position (${position})`;
}

/** Runs in the page. */
function isMatchOnScreen(): boolean {
  const match = [...document.querySelectorAll("#practice p")].find((p) => p.textContent.includes("team cuts"));
  const { top } = match!.getBoundingClientRect();
  return top > 0 && top < innerHeight;
}

/** Runs in the page. Makes it taller, as a discussion does when it loads, and waits for its scripts to react. */
async function growPage(): Promise<void> {
  const block = document.createElement("div");
  block.style.height = "100px";
  document.querySelector("main")!.append(block);
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
}

/** A text fragment runs the browser's own find in page, which a driver can't open. */
async function findInClosedTab(page: Page): Promise<string> {
  await page.open("/robust/metastable-failure/");
  if (!(await page.evaluate(() => "onbeforematch" in document.body))) return "this browser can't search hidden text";
  await page.evaluate(() => location.assign("#:~:text=another team cuts the client timeout"));
  await page.read(".chapter-tabs [aria-current]", /Practice/);
  await page.waitUntil("the match is on the screen", () => page.evaluate(isMatchOnScreen));
  await page.evaluate(growPage);
  assert.ok(await page.evaluate(isMatchOnScreen), "The page scrolled away from the match when it grew.");
  await page.click(".chapter-tabs a", "Lesson");
  await page.read("#lesson h2");
  await page.waitForDiscussion();
  await waitForStage(page);
  return "found a question from the Lesson tab, and went back";
}

/** Replaces the exercise's code, tests it, and returns the verdict. */
async function submitCode(page: Page, code: string): Promise<string> {
  await page.click(".ex-editor");
  await page.press(keys.control, "a");
  // Typing it would trigger completion and bracket closing.
  // oxlint-disable-next-line typescript/no-deprecated -- nothing else inserts text into an editor in every browser
  await page.evaluate((text) => void document.execCommand("insertText", false, text), code);
  await page.press(keys.control, keys.enter);
  return page.read(".ex-result h4");
}

async function solveExercise(page: Page): Promise<string> {
  const solution = readFileSync(repoPath("packages/simulation/exercises/code/new-then-old/solution.ts"), "utf8");
  await page.open("/exercises/new-then-old/");
  await page.click("#new-then-old button", "Test it");
  assert.match(await page.read(".ex-result h4"), /^Not yet: /);
  const syntaxError = await submitCode(page, "const total = 1;\nconst total = 2;");
  assert.match(syntaxError, /SyntaxError.*total/);
  assert.equal(await page.read(".ex-result .ex-line"), "line 2");
  assert.match(await submitCode(page, solution), /^Solved\./);
  return `failed, "${syntaxError}", solved`;
}

async function playDrill(page: Page): Promise<string> {
  const choose = async (...labels: readonly string[]): Promise<void> => {
    for (const label of labels) await page.click(".oc-play button", label);
  };
  await page.open("/on-call/nobody-can-open-the-shop/");
  await choose("Acknowledge");
  await page.read(".oc-bar .oc-clock", /3:13/);
  await choose("Limit retries");
  await page.click(".oc-targets button", "orders");
  await choose("no retries", "No change", "Run");
  await page.read("#oc-done", /You predicted/);
  await choose("End drill", "All systems operational.", "The shop's own retries");
  await page.read(".oc-debrief", /Correct: .*Ended the outage/);
  await page.read("fieldbook-drill a", /Open in playground/);
  return "ended the outage and reached the debrief";
}

async function usePlayground(page: Page): Promise<string> {
  const verdict = "#pg-experiment[data-running=false] #pg-verdict";
  await page.open("/playground/");
  await page.read(verdict);
  await page.click("button", "Find weak spots");
  await page.click(".pg-spot button", "Apply");
  return page.read(verdict, /Before your change/);
}

async function stepThroughLab(page: Page): Promise<string> {
  const time = "fieldbook-lesson input[type=range]";
  await page.open("/lab/raft/");
  await page.read("fieldbook-lesson [aria-current=step]", /A normal write/);
  const start = await readSlider(page, time);
  await page.click("fieldbook-lesson button", "Next event");
  await page.waitUntil("the lab's time advances", async () => (await readSlider(page, time)) > start);
  await page.click(time);
  await page.press(keys.end);
  return page.read("fieldbook-lesson [aria-current=step]", /The partition heals/);
}

async function rescueService(page: Page): Promise<string> {
  const step = "#stage-break-it";
  const goal = `${step}[data-active][data-drawn] .stage-goal`;
  const meetGoal = async (slider: string, presses: string, next: RegExp): Promise<void> => {
    await page.click(`${step} [name=${slider}]`, "", presses.startsWith(keys.end) ? 0.98 : 0.02);
    await page.type(presses);
    await page.waitUntil(`the goal matches ${String(next)}`, async () => {
      await page.click(`${step} [data-action=skip]`);
      return next.test(await page.read(goal));
    });
  };
  await page.open("/robust/metastable-failure/");
  await page.scrollTo(step, "start");
  await page.read(goal, /Goal 1 of 4/);
  await meetGoal("capacity", keys.home, /Goal 2 of 4/);
  await page.scrollTo("#stage-short-queue", "start");
  await page.read("#stage-short-queue[data-active][data-drawn] .stage-title");
  await page.scrollTo(step, "start");
  assert.match(await page.read(goal), /Goal 2 of 4/);
  await meetGoal("capacity", keys.end, /Goal 3 of 4/);
  await meetGoal("load", keys.home, /Goal 4 of 4/);
  await meetGoal("load", keys.home + keys.right.repeat(14), /You rescued it/);
  await page.waitForDiscussion();
  return "met all four goals, and kept them while scrolled away";
}

async function solvePuzzle(page: Page): Promise<string> {
  const card = "#card-two-kettles";
  await page.open("/physics/partial-failure/");
  await page.scrollTo(card, "start");
  for (const move of ["deliver.n1.n2.step.1", "drop.n2.n1.step-done.1", "wait", "deliver.n1.n2.step.2"]) {
    await page.click(`${card} [data-move="${move}"]`);
  }
  await page.read(`${card} .card-live .card-feedback`, /Solved/);
  await page.click(`${card} [data-replay]`);
  await page.read(`${card} .card-live .card-feedback`, /Same moves, no violation/);
  await page.waitForDiscussion();
  await page.open("/practice/");
  await page.read('[data-puzzle="two-kettles"]', /Solved in 4 moves/);
  return "shipped two kettles, replayed the moves against the fix, and found the result on the Practice page";
}

async function answerQuestions(page: Page): Promise<string> {
  await page.open("/physics/partial-failure/#practice");
  await page.click("#practice .question-options label", "Nearly all");
  await page.click("#practice .question button", "Check");
  await page.read('#practice .question[data-verdict="right"] .question-results[data-state="done"]', /100%/);
  await page.click("#practice .predict-track input", "", 0.7);
  await page.click("#practice .question button", "Check");
  await page.read('#practice .question[data-verdict="wrong"] .question-results[data-state="done"]', /10%/);
  await page.waitForDiscussion();
  await page.open("/robust/timeouts-retries-idempotency/#guess-key-ttl");
  await page.click("#guess-key-ttl .guess-check");
  await page.read("#guess-key-ttl .guess-status", /You guessed/);
  await page.waitForDiscussion();
  return "answered with a choice and a bar, ran both, and checked a guess";
}

export const journeys: Readonly<Record<string, Journey>> = {
  scene: playScene,
  claim: runClaim,
  search,
  back: keepFieldsAfterBack,
  find: findInClosedTab,
  exercise: solveExercise,
  drill: playDrill,
  playground: usePlayground,
  lab: stepThroughLab,
  stage: rescueService,
  puzzle: solvePuzzle,
  question: answerQuestions,
  layout: checkLayout,
};
