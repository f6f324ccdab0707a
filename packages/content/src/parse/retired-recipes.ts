/** The notices that take the place of recipes that the book no longer ships. */
import { textSchema } from "@fieldbook/input";
import { posix } from "node:path";
import * as v from "valibot";
import { chapterUrl } from "../chapter.ts";
import { keySchema, readYaml } from "../yaml-data.ts";

/** The list's name in a chapter's recipes directory. */
export const retiredListName = "retired.yaml";

const listSchema = v.record(
  v.pipe(v.string(), v.regex(/^\w[\w.-]*$/u, "expected a file name without spaces or a directory")),
  v.strictObject({ why: textSchema, see: keySchema, settings: v.optional(textSchema) }),
);

export interface RetiredRecipe {
  readonly chapter: string;
  readonly file: string;
  /** The ID of the heading that replaced it. */
  readonly see: string;
  /** The file's new contents. */
  readonly notice: string;
}

/** Returns a file that only reports the message and fails, so that nothing mistakes it for a finished job. */
function formatNotice(file: string, message: string): string {
  switch (posix.extname(file)) {
    case "":
    case ".sh":
      return `#!/bin/sh\ncat >&2 <<'NOTICE'\n${message}\nNOTICE\nexit 1\n`;
    case ".py":
      return `#!/usr/bin/env python3\nraise SystemExit(${JSON.stringify(message)})\n`;
    case ".js":
    case ".mjs":
      return `throw new Error(${JSON.stringify(message)});\n`;
    case ".sql":
      // Without the first line, psql exits with 0 after an error.
      return `\\set ON_ERROR_STOP on\nDO $notice$ BEGIN RAISE USING MESSAGE =\n'${message.replaceAll("'", "''")}';\nEND $notice$;\n`;
    default:
      // Not a comment, which would load as an empty config and silently disable what the file used to set.
      return `${message}\n`;
  }
}

/** @throws ContentError */
export const parseRetiredRecipes = (text: string, path: string, chapter: string): readonly RetiredRecipe[] =>
  Object.entries(readYaml(text, listSchema, { path, firstLine: 1 })).map(([file, { why, see, settings }]) => {
    const reason = `${why.trim().replaceAll(/\s+/gu, " ")}\nSee ${chapterUrl(chapter, see)} in the handbook.`;
    // A server that downloads its config has to keep starting, with the same settings.
    const notice =
      settings === undefined
        ? formatNotice(file, `${file} is retired and does nothing. ${reason}`)
        : `${`${file} is retired, but still works. ${reason}`.replaceAll(/^/gmu, "# ")}\n${settings.trimEnd()}\n`;
    return { chapter, file, see, notice };
  });
