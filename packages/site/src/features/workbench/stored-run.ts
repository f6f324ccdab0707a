import { getBrowserKey } from "../../shared/browser-work.ts";
import { deleteItem, loadItem, storeItem } from "../../shared/storage.ts";
import { isRunFragment } from "./run-fragment.ts";
import { encodeRun } from "./run-link.ts";
import type { LinkedRun } from "./run-link.ts";

/** The reader's last run of a system. A counterexample is stored beside the setup, whose faults they may have edited. */
export class StoredRun {
  readonly #setupKey: string;
  readonly #fileKey: string;
  /** Runs are stored in the order they were shown, although encoding them takes a moment. */
  #storing = Promise.resolve();

  constructor(systemId: string) {
    this.#setupKey = getBrowserKey("setting", `workbench:${systemId}`);
    this.#fileKey = `${this.#setupKey}:counterexample`;
  }

  /** Returns the setup and then the counterexample, as URL fragments. Either can be missing. */
  load(): readonly string[] {
    return [this.#setupKey, this.#fileKey].flatMap((key) => loadItem(key) ?? []);
  }

  save(run: LinkedRun): void {
    this.#storing = this.#storing.then(() => this.#store(run));
  }

  async #store(run: LinkedRun): Promise<void> {
    const fragment = await encodeRun(run);
    if ("setup" in run) deleteItem(this.#fileKey);
    storeItem("setup" in run ? this.#setupKey : this.#fileKey, fragment);
    // Otherwise, a reload would show the link's run again.
    if (isRunFragment(location.hash)) history.replaceState(history.state, "", fragment);
  }
}
