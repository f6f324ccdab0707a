/** Counts the warm-up's right answers. Only a question's first try counts, since it reveals the answer. */
import { uiText } from "../../shared/i18n/ui-text.ts";

/** Whether each first try was right, by the question's anchor. */
type Results = Readonly<Record<string, boolean>>;

/** Keeps the results in the history entry, like the choice of questions, so that they survive a link to a lesson. */
export function attachTally(questions: readonly HTMLElement[], output: HTMLElement): void {
  let results = (history.state as { readonly results?: Results } | null)?.results ?? {};

  function render(): void {
    const tries = questions.flatMap(({ id }) => results[id] ?? []);
    if (tries.length === 0) return;
    const format = tries.length === questions.length ? uiText.practice.tally : uiText.practice.tallySoFar;
    output.textContent = format(tries.filter(Boolean).length, tries.length);
  }

  function record({ id, dataset }: HTMLElement): void {
    if (dataset["verdict"] === undefined || id in results) return;
    results = { ...results, [id]: dataset["verdict"] === "right" };
    history.replaceState({ ...(history.state as object | null), results }, "");
    render();
  }

  for (const question of questions) {
    question.toggleAttribute("data-tried", question.id in results);
    new MutationObserver(() => record(question)).observe(question, { attributeFilter: ["data-verdict"] });
  }
  render();
}
