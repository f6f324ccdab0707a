/** A violation without a code is hashed by its message, so a reworded one is converted back to its old text. */

/**
 * Pairs of a violation's code, or its current template if it has none, and its original template. Placeholders, such as
 * `{node}`, name the violation's values or the current template's placeholders.
 */
export type FormerWording = readonly (readonly [current: string, former: string])[];

const placeholder = /\{(\w+)\}/g;

function toPattern(template: string): RegExp {
  const escaped = template.replaceAll(/[.*+?^$()|[\]\\]/g, "\\$&");
  return new RegExp(`^${escaped.replaceAll(placeholder, "(?<$1>.*?)")}$`, "s");
}

/** Converts each “quoted label” in a message, then the message itself. Text that matches no template is unchanged. */
export function toFormerWording(message: string, wording: FormerWording = []): string {
  return convert(
    message.replaceAll(/“[^”]*”/g, (label) => convert(label, wording)),
    wording,
  );
}

function convert(message: string, wording: FormerWording): string {
  for (const [current, former] of wording) {
    const match = toPattern(current).exec(message);
    if (match !== null) return former.replaceAll(placeholder, (_, name: string) => match.groups![name]!);
  }
  return message;
}
