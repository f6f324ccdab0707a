import { splitArguments } from "./case.ts";

/** A command that has no passing case or no failing case, because it can't run in this suite. */
export interface Exception {
  readonly commands: readonly string[];
  readonly lacks: readonly Outcome[];
  readonly because: string;
}

type Outcome = "passing" | "failing";

export const exceptions: readonly Exception[] = [
  {
    commands: ["new chapter", "new claim", "new source"],
    lacks: ["passing", "failing"],
    because: "They edit the book of the clone that they run from, and the package rejects them.",
  },
  {
    commands: [
      "edition build",
      ...["site", "pdf", "summary", "epub", "html", "zip", "figures"].map((format) => `publish ${format}`),
    ],
    lacks: ["passing"],
    because: "They build the whole site, which takes minutes, and they print no JSON.",
  },
  {
    commands: ["data move"],
    lacks: ["passing"],
    because: "It needs a running PostgreSQL server, and it prints no JSON.",
  },
  {
    commands: ["edition test"],
    lacks: ["passing"],
    because: "A pass takes about a minute on real servers, so only the nightly tests run one.",
  },
  {
    commands: ["edition copy-incident"],
    lacks: ["passing", "failing"],
    because: "No release has it yet, so there's no result to compare with.",
  },
];

/** Lists the commands that lack a passing or a failing case, and the exceptions that aren't needed. */
export function findCoverageGaps(
  commands: readonly string[],
  runs: readonly { readonly run: string; readonly exit: number }[],
  allowed: readonly Exception[],
): string[] {
  const longestFirst = commands.toSorted((a, b) => b.length - a.length);
  const covered = runs.map(({ run, exit }) => {
    const command = longestFirst.find((name) => `${splitArguments(run).join(" ")} `.startsWith(`${name} `));
    return `a ${exit === 0 ? "passing" : "failing"} case for ${command}`;
  });
  const describe = (names: readonly string[], outcomes: readonly Outcome[]): string[] =>
    names.flatMap((name) => outcomes.map((outcome) => `a ${outcome} case for ${name}`));
  const missing = describe(commands, ["passing", "failing"]).filter((name) => !covered.includes(name));
  const excused = allowed.flatMap((exception) => describe(exception.commands, exception.lacks));
  return [
    ...missing.filter((name) => !excused.includes(name)).map((name) => `Add ${name}`),
    ...excused.filter((name) => !missing.includes(name)).map((name) => `Remove the exception from ${name}`),
  ];
}
