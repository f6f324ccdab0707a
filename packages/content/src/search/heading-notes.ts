/** The facts about a heading that its text doesn't give. In exported Markdown, they're comments right below it. */
interface HeadingNotes {
  /** Set if it may not be the heading's slug, as after a title is reworded. */
  readonly id: string | undefined;
  readonly isAnswer: boolean;
  /** Whether the answer is listed as an emergency. Always false for other sections. */
  readonly isEmergency: boolean;
  readonly errors: readonly string[];
  /** Below a page's title: the company that wrote the whole page. */
  readonly company: string | undefined;
  /** The company that replaced or added a passage in this section. */
  readonly editedBy: string | undefined;
}

const notesPattern = /^(#+ .*\r?\n)\r?\n((?:<!-- (?:ID|Answer|Error|Company|Edited): .* -->\r?\n)+)/;

/** Returns a one-line comment that its value can't close. */
export const formatAnnotation = (label: string, value: string): string =>
  `<!-- ${label}: ${value.replaceAll(/\s+/g, " ").replaceAll(/(--!?)>/g, "$1&gt;")} -->`;

/** Returns the values of the comments with this label. */
export const readAnnotations = (prose: string, label: string): string[] =>
  prose.includes(`<!-- ${label}: `)
    ? [...prose.matchAll(/^<!-- (\w+): (.*) -->/gm)].flatMap(([, name, value]) =>
        name === label ? [value!.replaceAll(/(--!?)&gt;/g, "$1>")] : [],
      )
    : [];

/** Returns the comments, or an empty string if there's nothing to record. */
export function formatHeadingNotes({
  id,
  isAnswer,
  isEmergency,
  errors,
  company,
  editedBy,
}: Partial<HeadingNotes>): string {
  // An older `fieldbook docs` can read a newer server's pages. It accepts any value, but stops at an unknown label.
  const kind = isEmergency ? "emergency" : "yes";
  return Object.entries({
    ID: id,
    Answer: isAnswer ? kind : undefined,
    Company: company,
    Edited: editedBy,
    Error: errors,
  })
    .flatMap(([label, values = []]) => [values].flat().map((value) => formatAnnotation(label, value)))
    .join("\n");
}

/** Reads the notes of the heading that a section starts with. */
export function readHeadingNotes(section: string): HeadingNotes {
  const comments = notesPattern.exec(section)?.[2] ?? "";
  const read = (label: string): string[] => readAnnotations(comments, label);
  return {
    id: read("ID")[0],
    isAnswer: read("Answer").length > 0,
    isEmergency: read("Answer").includes("emergency"),
    errors: read("Error"),
    company: read("Company")[0],
    editedBy: read("Edited")[0],
  };
}

export const removeHeadingNotes = (prose: string): string => prose.replaceAll(new RegExp(notesPattern, "gm"), "$1");

/** Adds a block right below the notes of the heading that a section starts with. */
export const insertBelowNotes = (section: string, block: string): string =>
  section.replace(notesPattern, (notes) => `${notes}\n${block}\n`);
