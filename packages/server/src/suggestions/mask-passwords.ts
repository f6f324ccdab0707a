import { escapeRegExp } from "@fieldbook/kernel/internal";
import { unescape } from "node:querystring";

/** Returns a URL's password, or the token that it has in place of an HTTP user. It needn't be a valid URL. */
function readSecret(url: string): string {
  const credentials = /:\/\/(.*)@/s.exec(url)?.[1] ?? "";
  if (credentials.includes(":")) return credentials.slice(credentials.indexOf(":") + 1);
  return /^https?:/i.test(url) ? credentials : "";
}

/**
 * Hides the credentials in Git's output.
 *
 * A password with an unescaped "/" or "@" is split in the wrong place, so its parts can also appear outside a URL. For
 * ssh://bot:top/secret@host/repo, SSH reports that it can't resolve "bot:top".
 */
export function maskPasswords(output: string, remoteUrl = ""): string {
  const secret = readSecret(remoteUrl);
  const parts = [secret, unescape(secret)].flatMap((text) => [text, ...text.split(/[/@:?#\s]/)]);
  const patterns = parts.filter((part) => part !== "").map(escapeRegExp);
  const withoutUrls = output.replaceAll(/(?<=:\/\/)\S*@/g, "***@");
  if (patterns.length === 0) return withoutUrls;
  return withoutUrls.replaceAll(new RegExp(`(?<![a-z\\d])(?:${patterns.join("|")})(?![a-z\\d])`, "gi"), "***");
}
