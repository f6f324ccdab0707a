/** Decides which of a label's words could be read as an address. It needs no list of domains or file types. */

const schemePattern = /^(?:[a-z][a-z\d+.-]*:\/\/|mailto:|tel:)/i;

export const hasScheme = (address: string): boolean => schemePattern.test(address);

/** Whether a word has a digit or an address's punctuation, as `db1`, `#123`, `go/oncall`, and `a.example` do. */
export const mayBeAddress = (word: string): boolean => /[\p{Nd}./\\:@]/u.test(word.normalize("NFKC"));

/** Removes the parts that people leave out when they write an address, and lowercases its host. */
const shorten = (address: string): string =>
  address
    .replace(schemePattern, "")
    .replace(/^[^/]*/, (host) => host.toLowerCase())
    .replace(/^www\.|^\.\//, "")
    .replace(/\/$/, "");

/** Whether a word is a link's own address or host. */
export function namesTarget(word: string, target: string): boolean {
  const getScheme = (url: string) => schemePattern.exec(url)?.[0].toLowerCase();
  if (hasScheme(word)) return getScheme(word) === getScheme(target) && shorten(word) === shorten(target);
  return [target, URL.parse(target)?.host ?? target].some((address) => shorten(address) === shorten(word));
}
