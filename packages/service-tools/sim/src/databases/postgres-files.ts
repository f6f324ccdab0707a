import * as fs from "node:fs";
import { join } from "node:path";
import type { Client } from "pg";

/** Copying files relies on PostgreSQL's internals, so other versions use a template instead. */
const checkedVersions = { min: 15, max: 18 };

async function resetFromTemplate(control: Client): Promise<void> {
  await control.query("drop database if exists app");
  await control.query("create database app template snapshot");
}

/** Makes `live` equal to `snapshot`. Any write moves a file's modification time away from 0. */
function copyChanged(snapshot: string, names: ReadonlySet<string>, live: string): void {
  const { uid, gid } = fs.statSync(live);
  for (const name of fs.readdirSync(live)) if (!names.has(name)) fs.unlinkSync(join(live, name));
  for (const name of names) {
    const path = join(live, name);
    if (fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs === 0) continue;
    // Overwriting in place keeps the file's blocks. ext4 would flush a file that was emptied and written again.
    const bytes = fs.readFileSync(join(snapshot, name));
    const file = fs.openSync(path, fs.constants.O_WRONLY | fs.constants.O_CREAT, 0o600);
    try {
      fs.writeFileSync(file, bytes);
      fs.ftruncateSync(file, bytes.length);
    } finally {
      fs.closeSync(file);
    }
    fs.chownSync(path, uid, gid);
    fs.utimesSync(path, 0, 0);
  }
}

/**
 * Returns a function that restores the database `app` by copying only the files that changed. The database's directory
 * is a symbolic link, which DROP DATABASE skips, so dropping it discards its buffers and keeps its files.
 */
export async function prepareReset(control: Client, directory: string): Promise<() => Promise<void>> {
  const { rows } = await control.query<{ major: number; tablespaces: number }>(
    "select current_setting('server_version_num')::int / 10000 as major, count(*)::int as tablespaces from pg_tablespace",
  );
  const { major, tablespaces } = rows[0]!;
  // There are two built-in tablespaces. Files in any other are outside the database's directory.
  if (major < checkedVersions.min || major > checkedVersions.max || tablespaces > 2) {
    return () => resetFromTemplate(control);
  }
  const [base, live] = [join(directory, "data", "base"), join(directory, "live")];
  const findDirectory = async (name: string): Promise<string> => {
    const result = await control.query<{ oid: number }>("select oid from pg_database where datname = $1", [name]);
    return join(base, String(result.rows[0]!.oid));
  };
  // This also writes the snapshot's buffers to its files, because it starts with a checkpoint.
  await control.query("create database hollow strategy file_copy");
  const [hollow, snapshot] = [await findDirectory("hollow"), await findDirectory("snapshot")];
  // One file stays, because PostgreSQL skips an empty directory.
  for (const name of fs.readdirSync(hollow)) if (name !== "PG_VERSION") fs.unlinkSync(join(hollow, name));
  const names = new Set(fs.readdirSync(snapshot));
  const { uid, gid } = fs.statSync(base);
  fs.mkdirSync(live, { mode: 0o700 });
  fs.chownSync(live, uid, gid);
  let link: string | undefined;
  return async () => {
    await control.query("drop database if exists app");
    if (link !== undefined) fs.unlinkSync(link);
    copyChanged(snapshot, names, live);
    await control.query("create database app template hollow strategy file_copy");
    link = await findDirectory("app");
    fs.rmSync(link, { recursive: true });
    fs.symlinkSync(live, link);
  };
}
