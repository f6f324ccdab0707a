import { setFlagsFromString } from "node:v8";

/**
 * Raises V8's inlining budget. Simulations consist of many small functions, and the default limit (920 bytes of
 * bytecode) is too low for them. Results don't change. Call it before the first run.
 */
export const tuneCompiler = (): void => setFlagsFromString("--max-inlined-bytecode-size-cumulative=4000");
