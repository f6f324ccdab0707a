import { loadDraft, saveDraft } from "../../shared/tab-drafts.ts";

/** Avoids `randomUUID`, which isn't available over plain HTTP. */
const createKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** Unsent text for one location, stored until it's sent or its author signs out. */
export class Draft {
  readonly #textName: string;
  readonly #keyName: string;
  /** The idempotency key, which makes retries safe. */
  #key: string;

  constructor(id: string) {
    this.#textName = `fieldbook-draft:${location.pathname}:${id}`;
    this.#keyName = `fieldbook-draft-key:${location.pathname}:${id}`;
    this.#key = loadDraft(this.#keyName) ?? createKey();
  }

  get text(): string {
    return loadDraft(this.#textName) ?? "";
  }

  get key(): string {
    return this.#key;
  }

  save(text: string): void {
    saveDraft(this.#textName, text);
    saveDraft(this.#keyName, text === "" ? "" : this.#key);
  }

  /** Starts a new draft with a new key, because the previous text reached the server. */
  renew(text: string): void {
    this.#key = createKey();
    this.save(text);
  }
}
