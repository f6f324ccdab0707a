import type { CheckName } from "../catalog.ts";

export type Language = "node" | "python" | "go" | "java" | "ruby";

export interface Fix {
  readonly checks: readonly CheckName[];
  /** Markdown. The values suit a deadline of 3 s. */
  readonly setting: string;
  /** Whether it applies when the service exits, rather than when it keeps running. */
  readonly forCrash?: true;
}

export interface ClientSettings {
  /** The value of a dependency's `client` key. */
  readonly id: string;
  readonly name: string;
  readonly language: Language;
  /** Matches an HTTP client's `User-Agent`. */
  readonly agent?: RegExp;
  /** Matches a TCP dependency's scheme, or `h2` for HTTP/2. */
  readonly protocol?: RegExp;
  /** The names of a TCP client in a manifest or a binary's build info, in lowercase and without a major version. */
  readonly packageNames?: readonly string[];
  /** The scheme that names this client, as SQLAlchemy's and JDBC's do. */
  readonly scheme?: string;
  readonly fixes: readonly Fix[];
}
