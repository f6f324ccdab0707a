/**
 * Returns the questions that this history entry already shows, or else chooses them. Answering changes what would be
 * chosen, and a reader who reloads or comes back from an answer's link should find the same ones.
 */
export function keepChoice(choose: () => readonly string[]): readonly string[] {
  const state = history.state as { readonly questions?: readonly string[] } | null;
  const questions = state?.questions ?? choose();
  if (questions.length > 0) history.replaceState({ ...state, questions }, "");
  return questions;
}
