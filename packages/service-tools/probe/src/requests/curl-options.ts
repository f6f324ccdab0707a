// Splits curl's arguments into options.
import { UserError } from "@fieldbook/kernel";
import { quote } from "./request.ts";
import type { Variables } from "../types.ts";

/** An option by its long name. A flag's value is empty. */
export type Option = readonly [name: string, value: string];

const longNames: Variables = {
  A: "--user-agent",
  F: "--form",
  G: "--get",
  H: "--header",
  I: "--head",
  X: "--request",
  b: "--cookie",
  d: "--data",
  e: "--referer",
  g: "--globoff",
  u: "--user",
};
const flags = /^--(get|head|globoff|path-as-is)$/;
const valueOptions =
  /^--(url|request|header|user-agent|referer|user|oauth2-bearer|cookie|json|form(-string)?|data(-(ascii|raw|binary|urlencode))?)$/;
/** These don't change the request. */
const ignoredFlags =
  /^(-[sSivkLfNO46#]|--(silent|show-error|include|verbose|insecure|location|fail(-with-body)?|compressed|basic|no-buffer|no-progress-meter|progress-bar|ipv[46]|http[\d.]+))$/;
const ignoredOptions =
  /^(-[omwcD]|--(output|max-time|connect-timeout|write-out|cookie-jar|dump-header|max-redirs|retry|cacert))$/;

export function listOptions(words: readonly string[], where: string): Option[] {
  const options: Option[] = [];
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!;
    if (!/^-./s.test(word)) {
      options.push(["--url", word]);
      continue;
    }
    // Short options can share a word, as in -sSXPOST.
    const isLong = word.startsWith("--");
    for (let offset = 1; offset < (isLong ? 2 : word.length); offset++) {
      const name = isLong ? word : (longNames[word[offset]!] ?? `-${word[offset]}`);
      if (flags.test(name)) options.push([name, ""]);
      if (flags.test(name) || ignoredFlags.test(name)) continue;
      if (!valueOptions.test(name) && !ignoredOptions.test(name))
        throw new UserError(
          `${where}: curl's ${quote(name).slice(1, -1)} isn't supported. Remove it, or write the request in .http form.`,
        );
      const value = (isLong ? "" : word.slice(offset + 1)) || words[++index];
      if (value === undefined) throw new UserError(`${where}: curl's ${quote(word)} has no value. Add one.`);
      options.push([name, value]);
      break;
    }
  }
  return options;
}
