import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import type { Supervisor } from "@fieldbook/processes";
import type { SiteProxy } from "./proxy.ts";

/** A mouse or keyboard and its actions. WebDriver and WebDriver BiDi share this format. */
export interface InputSource {
  readonly type: "pointer" | "key";
  readonly id: string;
  readonly actions: readonly object[];
}

/** One tab of a running browser. */
export interface Driver {
  readonly version: string;
  navigate(url: string): Promise<void>;
  /**
   * Goes back one page. Use this instead of `history.back()`, after which WebKit can run the next script in the
   * suspended page and hang.
   */
  back(): Promise<void>;
  /** Evaluates an expression whose value is a string, or a promise of one. */
  evaluate(expression: string): Promise<string>;
  perform(source: InputSource): Promise<void>;
  /** Sets the viewport's size in CSS pixels. A browser may have a larger minimum. */
  resize(width: number, height: number): Promise<void>;
  /** Returns a PNG of the viewport. */
  screenshot(): Promise<Buffer>;
  /** Returns the console errors and uncaught exceptions since the last call. */
  takeErrors(): readonly string[];
}

export interface LaunchOptions {
  /** Owns the browser's processes and its profile. */
  readonly supervisor: Supervisor;
  /** The site's host and port. */
  readonly siteHost: string;
  /** Gets every request that isn't for the site. */
  readonly proxy: SiteProxy;
}

export interface Browser {
  readonly title: string;
  /** The Debian packages that provide it. */
  readonly packages: string;
  isInstalled(): boolean;
  launch(options: LaunchOptions): Promise<Driver>;
}

/** Only there to catch hangs. Simulations take a while on a busy machine. */
export const timeoutMs = 90_000;

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns the path of the first of these programs that's on the PATH. */
export function findProgram(...names: readonly string[]): string | undefined {
  const dirs = (process.env["PATH"] ?? "").split(delimiter);
  return names.flatMap((name) => dirs.map((dir) => join(dir, name))).find(isExecutable);
}
