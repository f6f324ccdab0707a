/** The `meeting` setting, which chooses the questions on the leaders' page. */
import { suggestNames, textSchema } from "@fieldbook/input";
import * as v from "valibot";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { keySchema } from "../yaml-data.ts";

const linkEntries = {
  brief: textSchema,
  check: textSchema,
  rehearsal: v.optional(keySchema),
  decision: v.optional(keySchema),
};

export const meetingSchema = v.array(
  v.strictObject({ id: keySchema, group: textSchema, startHere: v.optional(v.boolean()), ...linkEntries }),
  "expected a list of questions",
);

export const meetingSwapsSchema = v.pipe(
  v.array(v.strictObject({ replace: keySchema, ...linkEntries }), "expected a list of questions"),
  v.checkItems(
    ({ replace }, index, all) => all.findIndex((other) => other.replace === replace) === index,
    "this question is replaced twice, so remove one of the entries",
  ),
);

export type PlannedQuestion = v.InferOutput<typeof meetingSchema>[number] & {
  readonly location: SourceLocation;
  /** Whether an edition chose it. */
  readonly isSwapped?: boolean;
};

/** Replaces one question. The new one takes its ID and position, but none of its links. */
export function swapQuestion(
  questions: readonly PlannedQuestion[],
  { replace, ...links }: v.InferOutput<typeof meetingSwapsSchema>[number],
  location: SourceLocation,
  report: (problem: ContentError) => void,
): readonly PlannedQuestion[] {
  const ids = questions.map(({ id }) => id);
  if (!ids.includes(replace)) {
    report(new ContentError(location, `The meeting has no question "${replace}".`, suggestNames(replace, ids)));
  }
  return questions.map((question) => {
    if (question.id !== replace) return question;
    // We ranked our own question, and can't know whether another one matters as much.
    const startHere = question.brief === links.brief && question.startHere;
    return { id: replace, group: question.group, startHere, ...links, location, isSwapped: true };
  });
}
