// Turns a request's text into Bash words. Secrets and values from earlier responses are read when the script runs.
import { escapeRegExp, quoteForShell } from "@fieldbook/kernel/internal";
import { percentEncode, toBytes } from "../requests/bytes.ts";
import { parsePath, readPagePath, responseReference } from "../requests/references.ts";
import { listSpellings } from "../requests/secrets.ts";
import type { Secrets } from "../requests/secrets.ts";

export const escapeBytes = (text: string): string => toBytes(text).toString("hex").replaceAll(/../g, "\\x$&");

/** Quotes text on one line, in printable ASCII, so that it survives any terminal or log. */
export function quote(text: string): string {
  if (/^[ -~]*$/.test(text)) return quoteForShell(text);
  return `$'${text.replaceAll(/[^ -~]+|['\\!]/g, (run) => (run === "\n" ? "\\n" : escapeBytes(run)))}'`;
}

const encodeUri = (word: string): string => `"$(jq -rn --arg v ${word} '$v|@uri')"`;
const requireVariable = (name: string): string => `"\${${name}:?}"`;
export const toFile = (name: string, part: string): string => quote(`./${percentEncode(name)}.${part}`);

/** Returns the command that prints a value from a saved response. */
function extract(name: string, path: string): string {
  const [page, key = ""] = readPagePath(path) ?? [];
  if (page === "cookies")
    return `printf %b "$(awk -v n=${quote(key)} '$6==n{print $7}' ${toFile(name, "jar")} | sed 's/%/\\\\x/g')"`;
  if (page === "form") {
    const tag = quote(`<[^>]*\\sname=["']?${escapeRegExp(key)}["'\\s>][^>]*`);
    const filter = String.raw`match($tag).string|capture("\\s(value|content)=[\"\u0027]?(?<v>[^\"\u0027]*)").v`;
    return `jq -Rrs --arg tag ${tag} ${quote(filter)} ${toFile(name, "body")}`;
  }
  const [part, ...selectors] = parsePath(path) ?? [];
  if (part?.key === "status") return `awk 'NR==1{print $2}' ${toFile(name, "head")}`;
  if (part?.key === "headers")
    return `grep -im1 ${quote(`^${selectors[0]?.key}:`)} ${toFile(name, "head")} | cut -d' ' -f2- | tr -d '\\r'`;
  if (selectors.length === 0) return `cat ${toFile(name, "body")}`;
  const filters = selectors.map(({ key: field, isDeep }) => {
    const byName = `.[${field === undefined ? "" : JSON.stringify(field)}]?`;
    return (isDeep ? "..|" : "") + (/^\d+$/.test(field ?? "") ? `(.[${field}]?,${byName})` : byName);
  });
  return `jq -cr ${quote(`first(${filters.join("|")}|values)`)} ${toFile(name, "body")}`;
}

/** Maps each spelling of a secret to the word that produces it. */
function mapSecrets(secrets: Secrets): Map<string, string> {
  const words = new Map<string, string>();
  for (const [placeholder, value] of secrets) {
    const name = placeholder.replaceAll(/^\S+ |\}\}$/g, "").replaceAll(/\W|^(?=\d)/g, "_");
    const [word, json] = [requireVariable(name), JSON.stringify(value).slice(1, -1)];
    for (const spelling of listSpellings(value)) {
      const encoded = spelling === json ? `"$(jq -rn --arg v ${word} '$v|tojson[1:-1]')"` : encodeUri(word);
      if (!words.has(spelling)) words.set(spelling, spelling === value ? word : encoded);
    }
  }
  return words;
}

/** Splits text into literal parts, which go through `format`, and expansions. It returns them as one word. */
export function toWord(text: string, secrets: Secrets, isForm = false, format = quote): string {
  const words = mapSecrets(secrets);
  const spellings = [...words.keys()].sort((a, b) => b.length - a.length).map(escapeRegExp);
  let [result, offset] = ["", 0];
  for (const match of text.matchAll(new RegExp([responseReference.source, ...spellings].join("|"), "g"))) {
    const { 0: whole, 1: name, 2: path = "", index } = match;
    const word = name === undefined ? words.get(whole)! : `"$(${extract(name, path)})"`;
    const isEncoded = name !== undefined && (/^\{\{\s*%/.test(whole) || (isForm && readPagePath(path)));
    result += (index > offset ? format(text.slice(offset, index)) : "") + (isEncoded ? encodeUri(word) : word);
    offset = index + whole.length;
  }
  return result + (offset < text.length || result === "" ? format(text.slice(offset)) : "");
}
