// A correct no-op and a rejection with a 200 can make the same queries and leave the same rows. Only the user knows which
// response means which, so they declare it.
import type { Response, Step } from "../types.ts";

const compact = (text: string): string => text.replaceAll(/\s/g, "");

/**
 * Returns the reason that a write with no changes has no verdict, unless it got the response that `# @no-op` declares.
 *
 * Example: `# @no-op 200 "updated":0` accepts `{"updated":0}`, but not a sign-in page. A redirect can't be declared,
 * because its status and body don't say where it leads.
 */
export function checkNoOp({ noOp, location }: Step, { status, body = "" }: Response): string[] {
  const reason = "it changed nothing that can be compared.";
  const examples = `"# @no-op 204" or "# @no-op 200 TEXT IN THE BODY"`;
  if (noOp === undefined)
    return [
      `${reason} If that's expected, put "# @read" or "# @setup" above it. For a write, declare its response with ${examples}.`,
    ];
  const line = `"# @no-op" above ${location}`;
  const [, wantedStatus, text = ""] = /^(2\d\d)(\s.*)?$/.exec(noOp) ?? [];
  if (wantedStatus === undefined) return [`${reason} ${line} needs a 2xx status, as in ${examples}.`];
  const wanted = compact(text);
  const actual = compact(typeof body === "string" ? body : JSON.stringify(body));
  const hasBody = wanted === "" ? actual === "" : actual.includes(wanted);
  if (status === Number(wantedStatus) && hasBody) return [];
  return [
    `${reason} Its ${status} response doesn't match ${line}. Check that it wasn't rejected, and that the line has its status and part of any body.`,
  ];
}
