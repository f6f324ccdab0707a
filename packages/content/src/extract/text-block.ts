/** Text from an incident's file, with its structure. It holds no HTML, and is safe to print. */

export interface TextSpan {
  readonly text: string;
  readonly style?: "code" | "strong" | "emphasis" | "delete" | undefined;
  /** Always an HTTP, HTTPS, or mailto URL. */
  readonly url?: string | undefined;
}

export type TextBlock =
  | { readonly kind: "paragraph" | "heading"; readonly spans: readonly TextSpan[] }
  | { readonly kind: "code"; readonly text: string }
  | { readonly kind: "quote"; readonly blocks: readonly TextBlock[] }
  /** `start` is the first item's number, if the list is numbered. */
  | { readonly kind: "list"; readonly start?: number | undefined; readonly items: readonly (readonly TextBlock[])[] }
  /** The first row is the header. */
  | { readonly kind: "table"; readonly rows: readonly (readonly (readonly TextSpan[])[])[] };
