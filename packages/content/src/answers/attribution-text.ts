/** What an edition's company has done with a stock answer. */
export interface CompanyInvolvement {
  readonly company: string;
  readonly isChanged: boolean;
  /** The date of the company's latest review of the answer's chapter, as YYYY-MM-DD. */
  readonly reviewed: string | undefined;
}

/** The sentences in one language. */
export interface AttributionText {
  readonly stock: string;
  describeInvolvement(involvement: CompanyInvolvement): string;
}

export const englishAttribution: AttributionText = {
  stock: "General advice from Fieldbook, drafted by an AI model.",
  describeInvolvement({ company, isChanged, reviewed }) {
    // A review covers the chapter as it was then, and we may have added or rewritten this answer since.
    if (reviewed !== undefined)
      return `${company} ${isChanged ? "has" : "hasn’t"} changed it, and last reviewed its chapter on ${reviewed}.`;
    return isChanged
      ? `${company} has changed it, but hasn’t recorded a review.`
      : `${company} hasn’t reviewed or changed it.`;
  },
};
