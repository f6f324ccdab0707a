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

export const deviationWording: FormerWording = [
  [
    "{node} sends {dest} “{a}” with {path} = {x} instead of {y}.",
    "{node} tells {dest} “{a}” with {path} = {x}; by the protocol it is {y}.",
  ],
  ["{node} sends {dest} “{a}” instead of “{b}”.", "{node} tells {dest} “{a}”; the protocol says “{b}”."],
  ["{node} sends {dest} “{a}” when it shouldn't.", "{node} tells {dest} “{a}”; the protocol does not."],
  ["{node} fails to send {dest} “{a}”.", "{node} does not tell {dest} “{a}”; the protocol does."],
  ["{node} becomes “{a}” instead of “{b}”.", "{node} becomes “{a}”; the protocol says “{b}”."],
  ["{node} has {path} = {x} instead of {y}.", "{node} has {path} = {x}; by the protocol it is {y}."],
  [
    "{node} doesn't set the “{timer}” timer to {delay}.",
    "{node} does not wait {delay} for “{timer}” as the protocol says.",
  ],
  ["{node} doesn't {effect} as the protocol requires.", "{node} does not {effect} as the protocol says."],
  [
    "{node} lost `{field}` in a crash, but it must be durable.",
    "{node} has forgotten `{field}` in a crash; the protocol keeps it.",
  ],
];

/** The errors that the engine throws from inside a handler. */
export const handlerErrorWording: FormerWording = [
  [
    '{at}: timer "{name}" has no handler in `timers` (defined: {known})',
    '{at}: it started the timer "{name}", which it does not define; its `timers` are {known}',
  ],
  [
    '{at}: continuation "{name}" has no handler in `disk`',
    '{at}: it asked its disk with "{name}", which its `disk` does not define',
  ],
  [
    '{at}: continuation "{name}" has no handler in `replies`',
    '{at}: it called with "{name}", which its replies do not define',
  ],
  [
    '{at}: command "{name}" has no handler in `operator` (defined: {known})',
    '{at}: it knows no operator\'s command "{name}"; it knows {known}',
  ],
  [
    '{at}: message type "{name}" has no handler in `on` (defined: {known})',
    '{at}: it was sent "{name}", which its `on` does not define; it defines {known}',
  ],
  [
    "{at}: an error reply needs a Maelstrom `code`, such as 11 (temporarily unavailable) or 22 (precondition failed)",
    '{at}: an error needs a `code` as Maelstrom has them: 11 for "not now", 22 for "the state is another"',
  ],
  [
    '{at}: can\'t write record {index} of "{file}", because its length is {length}',
    '{at}: record {index} of "{file}" does not follow its {length}',
  ],
  [
    '{node} sent "{type}" to "{dest}", which doesn\'t exist.',
    '{node} sent "{type}" to "{dest}", which does not exist.',
  ],
];
