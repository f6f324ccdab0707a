import { diffWords, extractSuggestion } from "@fieldbook/content/discussion";
import type { SuggestionCheck } from "@fieldbook/content/discussion";
import { make, makeButton } from "../../shared/dom.ts";
import { ApiError, checkSuggestion } from "./api.ts";
import type { SuggestionSubject } from "./api.ts";

export interface SuggestEdit {
  /** Starts a suggestion, unless the form has one. */
  readonly prefill: () => Promise<void>;
  /** Removes a prefilled suggestion, unless it has been edited. */
  readonly discard: () => void;
  /**
   * Call this before sending a post. It throws the first time that it sees a suggestion that can't be applied. The
   * second attempt goes through, because the suggestion is still worth discussing.
   *
   * @throws ApiError with the reason
   */
  readonly confirm: (body: string) => Promise<void>;
}

const toBlock = (quote: string): string => `\`\`\`suggestion\n${quote}\n\`\`\`\n`;

const describeProblem = (problem: string): string => `This can’t be applied automatically. ${problem}`;

const renderProblem = ({ problem }: SuggestionCheck): readonly HTMLElement[] =>
  problem === null ? [] : [make("p", { class: "thread-error", role: "alert" }, describeProblem(problem))];

function renderPreview(quote: string, suggestion: string): readonly HTMLElement[] {
  if (suggestion === quote.trim())
    return [make("p", { class: "thread-muted" }, "Edit the text between the ``` lines. Your change will appear here.")];
  const parts = diffWords(quote, suggestion).map(({ kind, text }) =>
    kind === "same" ? text : make(kind === "added" ? "ins" : "del", {}, text),
  );
  return [
    make("p", { class: "thread-muted" }, "Your suggestion makes this change:"),
    make("p", { class: "threads-diff", dir: "auto" }, ...parts),
  ];
}

function createConfirmation(subject: SuggestionSubject): SuggestEdit["confirm"] {
  let lastRejected: string | undefined;
  return async (body) => {
    const suggestion = extractSuggestion(body);
    if (suggestion === undefined || suggestion === lastRejected) return;
    const { draft, problem } = await checkSuggestion(subject, suggestion);
    const unchangedMessage = "The text between the ``` lines is unchanged, so there’s no edit to accept.";
    const message = suggestion === draft.trim() ? unchangedMessage : problem && describeProblem(problem);
    if (message === null) return;
    lastRejected = suggestion;
    throw new ApiError(`${message} To post it anyway, send it again.`);
  };
}

/**
 * Adds a button that starts a suggestion from the text that it replaces, and previews the form's suggestion as a diff.
 *
 * @param onStart Called when the form gains a suggestion, including one that was typed or restored from a draft.
 */
export function addSuggestEdit(form: HTMLFormElement, subject: SuggestionSubject, onStart?: () => void): SuggestEdit {
  const textarea = form.querySelector("textarea")!;
  const preview = make("div", { role: "group", "aria-label": "Suggested change", hidden: true });
  const notice = make("div");
  let request: Promise<string> | undefined;
  const getQuote = async (): Promise<string> => {
    const check = await checkSuggestion(subject);
    notice.replaceChildren(...renderProblem(check));
    return check.draft;
  };
  const withQuote = async (use: (quote: string) => void): Promise<void> => {
    try {
      use(await (request ??= getQuote()));
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      request = undefined;
      preview.hidden = false;
      preview.replaceChildren(
        make("p", { class: "thread-error", role: "alert" }, `The original text can’t be loaded. ${error.message}`),
      );
    }
  };
  const prefill = async (): Promise<void> =>
    withQuote((quote) => {
      if (extractSuggestion(textarea.value) !== undefined) return;
      textarea.value += `${textarea.value === "" ? "" : "\n\n"}${toBlock(quote)}`;
      textarea.rows = 8;
      // This saves the draft and updates the preview.
      textarea.dispatchEvent(new Event("input"));
    });
  const discard = (): void => {
    if (request === undefined) return;
    void withQuote((quote) => {
      textarea.value = textarea.value.replace(toBlock(quote), "");
      textarea.dispatchEvent(new Event("input"));
    });
  };
  const button = makeButton("Suggest an edit", () => {
    textarea.focus();
    void prefill();
  });
  let hadSuggestion = false;
  const update = (): void => {
    const suggestion = extractSuggestion(textarea.value);
    if (suggestion !== undefined && !hadSuggestion) onStart?.();
    hadSuggestion = suggestion !== undefined;
    preview.hidden = notice.hidden = suggestion === undefined;
    // Next to the button that sends the post, it would look like a second one.
    button.hidden = suggestion !== undefined;
    if (suggestion !== undefined)
      void withQuote((quote) => preview.replaceChildren(...renderPreview(quote, suggestion)));
  };
  textarea.addEventListener("input", update);
  const actions = form.querySelector(".thread-actions:last-child")!;
  actions.before(preview, notice);
  actions.append(button);
  update();
  return { prefill, discard, confirm: createConfirmation(subject) };
}
