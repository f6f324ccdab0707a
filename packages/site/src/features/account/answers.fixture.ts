import { vi } from "vitest";
import type { StoredEvent } from "../../shared/storage.ts";
import { getQuestionKey, parseAnswers, saveAnswer } from "../practice/saved-answers.ts";
import { recordEdit } from "./sync-work.ts";
import type { TestBrowser } from "./sync.fixture.ts";

/** Answers a question whose right answer is 1, as a page does. */
export function answer({ storage, tick }: TestBrowser, choice: number, id = "a"): void {
  tick();
  vi.stubGlobal("localStorage", storage);
  vi.stubGlobal("dispatchEvent", (event: StoredEvent) => recordEdit(storage, event.detail, event.previous));
  saveAnswer({ id, accept: [1, 1] }, choice);
  vi.unstubAllGlobals();
}

/** Returns the first and the latest answer, as in "0 2". */
export function readAnswers({ storage }: Pick<TestBrowser, "storage">, id = "a"): string | undefined {
  const answers = parseAnswers(storage.getItem(getQuestionKey(id)));
  return answers && `${answers.first} ${answers.latest}`;
}
