import { UserError } from "../../tools/shared/user-error.mjs";

/** Returns a site's URL without a trailing slash. @throws UserError unless it's on 127.0.0.1 */
export function parseSiteUrl(text: string): string {
  const url = URL.parse(text);
  if (url?.protocol !== "http:" || url.hostname !== "127.0.0.1" || url.port === "") {
    throw new UserError(`Invalid URL "${text}". Use a server on this machine, such as http://127.0.0.1:4321.`);
  }
  return url.origin + url.pathname.replace(/\/$/, "");
}
