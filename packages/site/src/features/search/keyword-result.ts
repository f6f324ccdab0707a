/** A search result for keywords that may not appear in the text. */
export interface KeywordResult {
  /** Lowercase keywords. */
  readonly typed: readonly string[];
  readonly title: string;
  readonly url: string;
  readonly description: string;
}
