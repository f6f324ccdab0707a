/** Reads the files in the Accept queue's `pending` and `pushed` directories. */
import { readFileSync, statSync } from "node:fs";
import { formatPostTrailer, formatRequestTrailer } from "./push-edit.ts";
import type { PushRequest } from "./push-edit.ts";

export interface PendingEdit extends PushRequest {
  readonly editorId: string;
  readonly acceptedAt: number;
}

/** A file without `trailer` has a flag instead. If it has neither, its commit only names the post. */
type StoredEdit = Omit<PendingEdit, "trailer"> & { readonly trailer?: string; readonly hasOwnTrailer?: true };

export function readPendingEdit(file: string): PendingEdit {
  const { trailer, hasOwnTrailer, ...edit } = JSON.parse(readFileSync(file, "utf8")) as StoredEdit;
  return { ...edit, trailer: trailer ?? (hasOwnTrailer ? formatRequestTrailer(edit) : formatPostTrailer(edit)) };
}

/** Returns when a pushed post was last accepted. An empty file only has the time of the push. */
export const readAcceptedAt = (file: string): number => Number(readFileSync(file, "utf8")) || statSync(file).mtimeMs;
