/** The hash of the only inline script, which starts the exercise sandbox. See `site/src/features/exercise/sandbox.ts`. */
const sandboxScriptHash = "sha256-nYQycpUmN2ywFZG+D7BbScXHu9Edwsqh0fzHETLmnzo=";

/**
 * Builds the CSP. Scripts come only from this site's files, and a browser test checks that pages have no inline ones.
 * Search needs WebAssembly, and figures and icons need style attributes.
 */
const buildContentSecurityPolicy = (frameAncestors: string): string =>
  [
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' '${sandboxScriptHash}'`,
    "style-src 'self'",
    "style-src-attr 'unsafe-inline'",
    "img-src 'self' data:",
    "media-src 'self'",
    "font-src 'self'",
    "connect-src 'self'",
    "worker-src 'self' data:",
    "manifest-src 'self'",
    "form-action 'self'",
    "base-uri 'none'",
    `frame-ancestors ${frameAncestors}`,
  ].join("; ");

/** Sent with every response. */
export const securityHeaders: Readonly<Record<string, string>> = {
  "Content-Security-Policy": buildContentSecurityPolicy("'none'"),
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Resource-Policy": "same-origin",
  "Permissions-Policy": "camera=(), display-capture=(), geolocation=(), microphone=(), payment=(), usb=()",
  // With `no-referrer`, forms send `Origin: null`, and over plain HTTP the origin is all the CSRF check has.
  "Referrer-Policy": "same-origin",
  "X-Content-Type-Options": "nosniff",
  "X-Frame-Options": "DENY",
};

/** Returns the HSTS header for a team's server, if it uses HTTPS. */
export const buildTransportHeaders = (publicUrl: string): Readonly<Record<string, string>> =>
  publicUrl.startsWith("https:") ? { "Strict-Transport-Security": "max-age=63072000; includeSubDomains" } : {};

/** Returns the headers for a page that `sites` can embed. `X-Frame-Options` has no allowlist, so it's omitted. */
export function buildFramedHeaders(sites: readonly string[]): Readonly<Record<string, string>> {
  const { "X-Frame-Options": _, ...rest } = securityHeaders;
  return { ...rest, "Content-Security-Policy": buildContentSecurityPolicy(sites.join(" ")) };
}
