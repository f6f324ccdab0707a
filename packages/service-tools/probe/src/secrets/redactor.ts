// Keeps the user's settings out of everything that the command prints or writes, which often ends up in CI's logs.
import type { Finding, Result, Step } from "../types.ts";
import type { Setting } from "./env-files.ts";
import { createMask, hidePathTokens, hideUrlCredentials } from "./mask.ts";
import type { Mask } from "./mask.ts";
import { listRandomParts, listSecrets } from "./secret-values.ts";
import type { Secret } from "./secret-values.ts";

/**
 * Whether a value is hidden even in a key. Keys are made of routes, tables, and hosts, and mustn't change because a
 * setting happens to have the same text, as with `QUEUE=orders` and the table `orders`.
 */
const isUnguessable = ({ value, isCredential }: Secret): boolean =>
  listRandomParts(value).length > 0 || (isCredential && (value.length >= 12 || /^(?=.*\d).{6}/.test(value)));

/** Whether a value is hidden in a `curl` command. A short word there is likelier to be part of its syntax. */
const isHiddenInCommands = ({ value, isCredential }: Secret): boolean => isCredential || value.length >= 12;

/** The fields that identify a finding or a request, or that the user is told to paste. */
const nameFields = new Set(["key", "aliases", "formerKeys", "route", "rivals", "tables", "toFail", "toPass", "fix"]);
const commandFields = new Set(["commands", "staggered"]);
/** The fields that never have the service's data. */
const ownFields = new Set(["check", "case", "site", "position", "location", "label", "unlisted"]);

function mapStrings<Value>(value: Value, map: (text: string, field: string) => string, field = ""): Value {
  if (typeof value === "string") return map(value, field) as Value;
  if (Array.isArray(value)) return value.map((item: unknown) => mapStrings(item, map, field)) as Value;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapStrings(item, map, key)])) as Value;
}

const listNames = ({ key, route }: Finding): string[] => [key, route];

/** Lists the hosts, sockets, and tables that the user is told to paste. A placeholder there wouldn't work. */
const listSuggestedNames = (reason: string): string[] => reason.match(/(?<=--ignore )\S+/g) ?? [];

interface Masks {
  /** The keys, routes, and tables that the masks leave alone. */
  readonly names: string;
  readonly text: Mask;
  readonly command: Mask;
}

export class Redactor {
  /** Hides the secrets in a key or a route. Apply it to accepted keys too, so that one with a secret still matches. */
  readonly hideInName: Mask;
  readonly #secrets: readonly Secret[];
  readonly #routes: readonly string[];
  /** The masks for the latest names, because a run reports its findings after every case. */
  #masks: Masks | undefined;

  constructor(steps: readonly Step[], settings: readonly Setting[]) {
    this.#secrets = listSecrets([...steps.flatMap(({ secrets = [] }) => secrets), ...settings]);
    this.#routes = steps.map(({ route }) => route);
    // A request that takes part of its path from the environment gets the same key wherever it runs.
    const inRoutes = steps.flatMap(({ route, secrets = [] }) =>
      listSecrets(secrets).filter(({ value }) => route.includes(value)),
    );
    this.hideInName = createMask([...this.#secrets.filter(isUnguessable), ...inRoutes]);
  }

  #getMasks(given: readonly string[]): Masks {
    const names = [...new Set([...this.#routes, ...given])].map(this.hideInName).join("\n");
    if (this.#masks?.names === names) return this.#masks;
    // The report shows these names anyway, and hiding one elsewhere would only reveal the setting's value.
    const secrets = this.#secrets.filter(({ value }) => !names.includes(value));
    const inCommands = secrets
      .filter((secret) => isUnguessable(secret) || isHiddenInCommands(secret))
      .map((secret) => ({
        ...secret,
        placeholder: `HIDDEN_${/\w+(?=\W*$)/.exec(secret.placeholder)?.[0] ?? "VALUE"}`,
      }));
    const [text, command] = [createMask(secrets, names), createMask(inCommands, names)];
    return (this.#masks = {
      names,
      text: (line) => hidePathTokens(hideUrlCredentials(text(line)), names),
      command: (line) => hideUrlCredentials(command(line)),
    });
  }

  hideInText(text: string): string {
    return (this.#masks ?? this.#getMasks([])).text(text);
  }

  hideInResult(result: Result): Result {
    const hasCredential = (name: string): boolean =>
      this.#secrets.some(({ value, isCredential }) => isCredential && name.includes(value));
    const masks = this.#getMasks([
      ...result.findings.flatMap(listNames),
      ...result.coverage.flatMap(({ tables }) => tables),
      ...result.unknown.flatMap(listSuggestedNames).filter((name) => !hasCredential(name)),
    ]);
    return mapStrings(result, (text, field) => {
      if (ownFields.has(field)) return text;
      if (nameFields.has(field)) return this.hideInName(text);
      return (commandFields.has(field) ? masks.command : masks.text)(text);
    });
  }
}
