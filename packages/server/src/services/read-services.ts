import { FileError } from "@fieldbook/kernel";
import { mayRunRenderer, readReadinessDir } from "@fieldbook/assess";
import type { Timestamp, ReadinessDir } from "@fieldbook/assess";
import { once } from "node:events";
import { dirname } from "node:path";
import { Worker } from "node:worker_threads";
import type { PublishedChecklist } from "./published-checklist.ts";

/** A directory to check against the published checklist. */
export interface ReadRequest {
  readonly dir: string;
  readonly list: Pick<PublishedChecklist, "items" | "handbook">;
  readonly now: Timestamp;
}

export interface LoadedServices {
  /** Undefined if `fieldbook.yaml` is invalid. */
  readonly dir: ReadinessDir | undefined;
  /** Errors in the files, with line numbers. */
  readonly problems: readonly string[];
}

/** Makes paths relative, so that pages don't reveal the directory's location. */
export const relativizePaths = (text: string, dir: string): string =>
  text.replaceAll(`${dir}/`, "").replaceAll(`${dirname(dir)}/`, "../");

export function readServices({ dir, list, now }: ReadRequest): LoadedServices {
  const problems: string[] = [];
  const record = ({ message }: FileError): void => void problems.push(relativizePaths(message, dir));
  try {
    return { dir: readReadinessDir(dir, list.items, list.handbook, now, record), problems };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    record(error);
    return { dir: undefined, problems };
  }
}

/** Whether reading a directory may wait for Helm or Kustomize. */
export function mayBlock({ dir, list }: ReadRequest): boolean {
  try {
    return mayRunRenderer(dir, list.items, list.handbook);
  } catch (error) {
    // `readServices` reports an invalid `fieldbook.yaml` before it runs anything.
    if (error instanceof FileError) return false;
    throw error;
  }
}

/** Runs `readServices` in a worker thread, so that the server stays responsive. The worker takes a second to start. */
export async function readServicesInWorker(request: ReadRequest): Promise<LoadedServices> {
  const worker = new Worker(new URL("./read-services-worker.ts", import.meta.url), { workerData: request });
  worker.unref();
  const [result] = (await once(worker, "message")) as [LoadedServices];
  return result;
}
