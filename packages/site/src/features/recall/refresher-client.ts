/** Narrows the page of questions to five from the lessons that the reader has finished, and counts the results. */
import type { QuestionGrading } from "@fieldbook/content/browser";
import { chooseRefresher } from "./choose-questions.ts";
import { keepChoice } from "./keep-choice.ts";
import { attachTally } from "./tally.ts";
import { recordVisit } from "../course/last-visit.ts";

const list = document.querySelector<HTMLElement>(".refresher")!;
const candidates = [...list.querySelectorAll<HTMLElement>("[data-asks-again]")].map((item) => ({
  ...(JSON.parse(item.querySelector<HTMLElement>(".question")!.dataset["grading"]!) as QuestionGrading),
  step: item.dataset["asksAgain"]!,
  item,
}));
const chosen = keepChoice(() => chooseRefresher(candidates).map(({ id }) => id));
for (const { id, item } of candidates) if (!chosen.includes(id)) item.remove();
list.querySelector<HTMLElement>("[data-if-unread]")!.hidden = chosen.length > 0;
attachTally([...list.querySelectorAll<HTMLElement>(".question")], list.querySelector<HTMLElement>(".recall-tally")!);
list.dataset["ready"] = "";
recordVisit();
