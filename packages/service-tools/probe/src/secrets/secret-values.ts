// Splits the user's settings into the values to hide, and lists the ways that each can be written.
import { unescape } from "node:querystring";
import { listSpellings } from "../requests/secrets.ts";
import type { Setting } from "./env-files.ts";

export interface Secret {
  /** The text to print instead, such as `$API_KEY`. */
  readonly placeholder: string;
  readonly value: string;
  /** Whether it's declared to be a credential, by its variable's name or its place in a URL. */
  readonly isCredential: boolean;
  /** Whether only an exact match is hidden, because part of it isn't secret, such as a URL's host. */
  readonly isExact?: boolean;
}

/** A name only ever causes more to be hidden. `AUTH_HOST` and `KEY_PREFIX` don't match. */
export const credentialName =
  /password|^secret|(pass(wd|phrase)?|pwd|secret|token|key|auth|credentials?|salt|sig(nature)?|pin)[_\d}]*$/i;
/** Shorter values, such as "1," "3000," and "debug," would match all over a report. */
const minLength = { credential: 4, other: 6 };
/** Settings often have these values, as in `SESSION_DRIVER=database`, and a report's own sentences have them too. */
const commonWords = new Set(
  `true false null none default database postgres localhost request requests response service server worker process
  connection schema cookie session password secret token private example bearer`.split(/\s+/),
);
const reference = /\$\{[^}]*\}|\$[A-Z_][A-Z\d_]{2,}/;
/** `URL` would reject a list of hosts or an unescaped password, and would change the path's spelling. */
const url = /[a-z][\w+.-]*:\/\/(?:([^\s/:@]*)(?::(\S*))?@)?[^\s/?#,@]*(?:\/([^\s?#]*))?(?:[?#](\S*))?/gi;

/** Lists the parts that are unlikely to be words, such as "4f9a01bc" or "MadeUpHookSecret." */
export const listRandomParts = (value: string): string[] =>
  (value.match(/[a-z\d]{8,}/gi) ?? []).filter(
    (part) => /\d/.test(part) || part.length >= 20 || (part.length >= 12 && /[a-z].*[A-Z].*[A-Z]/.test(part)),
  );

/** Lists the items in a comma-separated list, or the strings in JSON, which a service uses one at a time. */
const listItems = (value: string): string[] =>
  /^[[{]/.test(value)
    ? [...value.matchAll(/"((?:\\.|[^"\\])*)"(\s*:)?/g)].flatMap(([, text, colon]) => (colon ? [] : text!))
    : value.split(/\s*,\s*/);

function splitValue(placeholder: string, value: string, isCredential: boolean): Secret[] {
  const urls = [...value.matchAll(url)];
  const describe = (parts: readonly string[], isSecret: boolean): Secret[] =>
    parts.flatMap((part) =>
      [part, unescape(part)].map((text) => ({ placeholder, value: text, isCredential: isSecret })),
    );
  if (urls.length === 0) {
    // A connection string has its password among other fields: "host=db password=x" or "user:x@tcp(db)/app."
    const passwords = [...value.matchAll(/(?:password|pwd|key)=([^\s;&]+)|^[\w-]+:(\S+)@/gi)];
    return [
      { placeholder, value, isCredential },
      ...describe(listItems(value), isCredential),
      ...describe(
        passwords.map((match) => match[1] ?? match[2]!),
        true,
      ),
    ];
  }
  return [
    { placeholder, value, isCredential: false, isExact: true },
    ...describe(value.replaceAll(url, "\0").split("\0"), false),
    ...urls.flatMap(([, user = "", password = "", path = "", query = ""]) => [
      ...describe([password], true),
      ...describe([user, path, query, ...path.split("/").filter((part) => listRandomParts(part).length > 0)], false),
      ...query
        .split("&")
        .flatMap((pair) => describe([pair.replace(/^[^=]*=/, "")], credentialName.test(pair.split("=")[0]!))),
    ]),
  ];
}

/** @param settings Each has a variable's name, or a placeholder in braces. */
export function listSecrets(settings: readonly Setting[]): Secret[] {
  const secrets = settings.flatMap(([name, value]) => {
    const split = (text: string): Secret[] =>
      splitValue(name.startsWith("{{") ? name : `$${name}`, text.trim(), credentialName.test(name));
    // A variable that a value refers to is hidden under its own name.
    const parts = value.split(reference).flatMap(split);
    if (!reference.test(value)) return parts;
    // Not every loader expands variables, so the dollar sign in "Xk9$QRT7z" may be part of a password.
    const unexpanded = split(value).filter((secret) => secret.value.replace(reference, "") !== "");
    return [...parts, ...unexpanded.map((secret) => ({ ...secret, isExact: !secret.isCredential }))];
  });
  const byValue = new Map<string, Secret>();
  for (const secret of secrets) {
    const { value, isCredential } = secret;
    if (value.length < minLength[isCredential ? "credential" : "other"] || commonWords.has(value.toLowerCase()))
      continue;
    if (!byValue.has(value) || (isCredential && !byValue.get(value)!.isCredential)) byValue.set(value, secret);
  }
  return [...byValue.values()];
}

/** Lists the ways that text, JSON, SQL, URLs, and a diagram write a value. */
export const listTextForms = (value: string): string[] => [
  ...new Set([
    ...listSpellings(value),
    encodeURIComponent(Buffer.from(value).toString()),
    new URLSearchParams({ "": value }).toString().slice(1),
    JSON.stringify(JSON.stringify(value).slice(1, -1)).slice(1, -1),
    value.replaceAll(/\s+/g, " "),
    value.replaceAll(/[^!-~]+/g, " "),
  ]),
];

/**
 * Lists a value's hex and Base64 forms. Its Base64 depends on where it starts in the encoded text, as in
 * "user:password," so there's one form for each offset, without the characters that its neighbors affect.
 */
export function listEncodedForms(value: string): string[] {
  const bytes = Buffer.from(value);
  const base64 = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString("base64")
      .slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
  );
  const variants = [bytes.toString("base64"), ...base64].flatMap((text) => [
    text,
    encodeURIComponent(text),
    text.replaceAll("+", "-").replaceAll("/", "_"),
  ]);
  const hex = bytes.toString("hex");
  // Node logs a Buffer with a space between its bytes.
  return [...new Set([hex, hex.replaceAll(/..(?!$)/g, "$& "), ...variants])].filter((text) => text.length >= 6);
}
