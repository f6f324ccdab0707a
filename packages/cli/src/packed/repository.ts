/** The repository that the package was released from, if it's known. The build replaces this with its own setting. */
export const repositoryUrl = process.env["FIELDBOOK_REPOSITORY_URL"] ?? "";
