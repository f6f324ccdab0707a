/** Quotes an argument for a POSIX shell, if it needs quotes. */
const quote = (arg: string): string => (/^[\w@%+:,./-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`);

/**
 * Explains how to run a command from a clone of the same release, without leaving the user's project.
 *
 * @param release The version and, if it's known, the commit, such as `1.2.3+fe077304`.
 * @param repositoryUrl Empty if it's unknown.
 */
export function formatCloneSteps(args: readonly string[], release: string, repositoryUrl: string): string {
  const [version, commit = `v${version}`] = release.split("+");
  // The version keeps this from switching the branch of a clone that the user works in.
  const dir = `../fieldbook-${version}`;
  const isUrlKnown = repositoryUrl !== "";
  return [
    `Install a clone once (1.5 GB)${isUrlKnown ? "" : ". REPOSITORY is the URL or directory that this package came from"}:`,
    `  git clone ${isUrlKnown ? quote(repositoryUrl) : "REPOSITORY"} ${dir}`,
    `  (cd ${dir} && git switch --detach ${commit} && npm ci)`,
    "Then run this here, with the same environment variables:",
    `  ${dir}/node_modules/.bin/fieldbook ${args.map(quote).join(" ")}`,
  ].join("\n");
}
