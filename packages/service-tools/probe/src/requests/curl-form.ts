// Builds the multipart body for curl's -F and --form-string.
import { createHash } from "node:crypto";
import { basename, extname } from "node:path";
import { UserError } from "@fieldbook/kernel";
import { quote } from "./request.ts";
import type { Variables } from "../types.ts";

/** The extensions that curl knows. */
const fileTypes: Variables = {
  ".gif": "image/gif",
  ".jpg": "image/jpeg",
  ".jpeg": "image/jpeg",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain",
  ".htm": "text/html",
  ".html": "text/html",
  ".pdf": "application/pdf",
  ".xml": "application/xml",
};
const value = String.raw`(?:"([^"\\]*(?:\\[^][^"\\]*)*)"(?=;|$)|([^;]*))`;
const firstValue = new RegExp(`^([@<]?)${value}`);
const attribute = new RegExp(String.raw`;\s*(?:type=([^;]*(?:;\s*charset=[^;]*)?)|filename=${value})`, "gy");

const unquote = (quoted: string | undefined, bare = ""): string =>
  quoted?.replaceAll(/\\(["\\])/g, "$1") ?? bare.trim();
const escapeName = (name: string): string => name.replaceAll(/["\r\n]/g, encodeURIComponent);

/** Returns one part's headers and content. */
export function toFormPart(option: string, field: string, readFile: (path: string) => string, where: string): string {
  const [, name, text = ""] = /^([^=]+)=(.*)$/s.exec(field) ?? [];
  if (name === undefined)
    throw new UserError(`${where}: ${option} takes NAME=TEXT or NAME=@FILE; got ${quote(field)}.`);
  const disposition = `content-disposition: form-data; name="${escapeName(name)}"`;
  if (option === "--form-string") return `${disposition}\r\n\r\n${text}`;
  const [whole, source, quoted, bare] = firstValue.exec(text)!;
  const content = unquote(quoted, bare);
  let type: string | undefined;
  let filename = source === "@" ? basename(content) : undefined;
  let { length } = whole;
  for (const match of text.slice(length).matchAll(attribute)) {
    if (match[1] === undefined) filename = unquote(match[2], match[3]);
    else type = match[1].trim();
    length += match[0].length;
  }
  if (length < text.length)
    throw new UserError(
      `${where}: ${quote(text.slice(length))} isn't supported in -F, which takes ;type= and ;filename=. To send it as text, use --form-string.`,
    );
  const guess = (path = ""): string | undefined => fileTypes[extname(path).toLowerCase()];
  if (source === "@") type ??= guess(filename) ?? guess(content) ?? "application/octet-stream";
  else type ??= guess(filename);
  const headers = [
    disposition + (filename === undefined ? "" : `; filename="${escapeName(filename)}"`),
    ...(type === undefined ? [] : [`content-type: ${type}`]),
  ];
  return `${headers.join("\r\n")}\r\n\r\n${source === "" ? content : readFile(content)}`;
}

/** Joins the parts, and returns the content type with their boundary. */
export function joinFormParts(parts: readonly string[], type = "multipart/form-data"): [type: string, body: string] {
  const written = /boundary="?([^";]+)/i.exec(type)?.[1];
  let boundary = written ?? "fieldbook-boundary";
  if (written === undefined && parts.some((part) => part.includes(`--${boundary}`)))
    boundary = createHash("sha256").update(parts.join("")).digest("hex");
  const body = `${parts.map((part) => `--${boundary}\r\n${part}\r\n`).join("")}--${boundary}--\r\n`;
  return [written === undefined ? `${type}; boundary=${boundary}` : type, body];
}
