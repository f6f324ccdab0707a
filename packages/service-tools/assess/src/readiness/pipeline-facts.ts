import { escapeRegExp } from "@fieldbook/kernel/internal";
import { basename } from "node:path";
import type { Fact, DocumentFacts } from "./fact.ts";
import type { Data, Locate } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";

/** Test commands for the common languages. */
const testCommand =
  /\b(?:(?:go|dotnet|cargo|mix|bazel|swift|deno|bun|ctest|flutter|skaffold|playwright|rails|rake|sbt|artisan|manage\.py) test|rake spec\b|cypress run|cargo nextest run|node --test|unittest|mocha|pytest|tox|nox|rspec|phpunit|jest|vitest|ctest|ginkgo|gotestsum|(?:npm|yarn|pnpm)(?: run)? (?:test|t\b)[\w:-]*|(?:nx|turbo|lerna)\b[^\n]*[\s=,]test\b|mvnw?\b(?![^\n]*-DskipTests)[^\n]*\b(?:test|package|verify|install)\b|gradlew?\b[^\n]*\b(?:test|check|build)|make [\w -]*tests?\b[\w-]*)/;

/**
 * Matches the pipeline files of GitHub, GitLab, Cloud Build, CircleCI, Azure, Travis, Bitbucket, Buildkite, Drone, and
 * Woodpecker.
 */
export const isPipeline = (path: string): boolean =>
  /(?:^|\/)(?:\.github\/(?:workflows|cloudbuild)\/|\.circleci\/|\.buildkite\/|\.woodpecker\/|(?:\.gitlab-ci|cloudbuild[\w-]*|azure-pipelines[\w-]*|\.travis|bitbucket-pipelines|\.drone|\.woodpecker)\.ya?ml$)/.test(
    path,
  );

/** GitHub workflow triggers that aren't code changes. */
const nonChangeTriggers = /^(?:schedule|workflow_dispatch|repository_dispatch|release|issues|issue_comment)$/;

const collectStrings = (value: unknown): readonly string[] =>
  typeof value === "string" ? [value] : asList(value).flatMap(collectStrings);

interface Step {
  readonly text: string;
  readonly keys: readonly (string | number)[];
  /** The reusable workflow that this job calls. */
  readonly uses: string | undefined;
  /** Whether a failure of this step would go unnoticed, or the step doesn't run automatically. */
  readonly isOptional: boolean;
}

const commandKeys = ["run", "script", "before_script", "bash", "command", "commands", "args", "working-directory"];

const isOptionalStep = (data: Data): boolean =>
  data["continue-on-error"] === true ||
  data["continueOnError"] === true ||
  data["allow_failure"] === true ||
  data["when"] === "manual" ||
  data["if"] === false ||
  /^(?:\$\{\{ *)?false\b/.test(asText(data["if"]));

/** Returns the commands of each step in a pipeline, together with the directory that it runs in. */
function collectSteps(value: unknown, keys: Step["keys"] = [], isInOptional = false): readonly Step[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => collectSteps(item, [...keys, index], isInOptional));
  const data = asData(value);
  const isOptional = isInOptional || isOptionalStep(data);
  const uses = /\.ya?ml(?:@|$)/.test(asText(data["uses"])) ? asText(data["uses"]) : undefined;
  const inputs = uses === undefined ? [] : Object.values(asData(data["with"]));
  const text = [...commandKeys.map((key) => data[key]), ...inputs].flatMap(collectStrings).join("\n");
  const inner = Object.entries(data).flatMap(([key, child]) =>
    typeof child === "object" ? collectSteps(child, [...keys, key], isOptional) : [],
  );
  return text === "" && uses === undefined ? inner : [{ text, keys, uses, isOptional }, ...inner];
}

/** Commands that mention a test runner without running any tests. */
const runsNoTests =
  /^\s*(?:#|echo\b)|\b(?:pip3?|pipx|gem|npm|apt(?:-get)?|go|brew) install\b|\b(?:poetry|uv|yarn|pnpm) add\b|-Dmaven\.test\.skip|(?:-x|--exclude-task) (?:test|check)\b|--(?:version|collect-only|no-run)\b/;

function findTestCommand(text: string): { readonly command: string; readonly isIgnored: boolean } | undefined {
  const commands = text.replaceAll("\\\n", " ").split(/\n|&&|;/);
  const match = commands.find((command) => !runsNoTests.test(command) && testCommand.test(command));
  if (match === undefined) return undefined;
  return { command: asText(testCommand.exec(match)![0]), isIgnored: /\|\|\s*(?:true|:|exit 0)\s*$/.test(match) };
}

const mentions = (text: string, name: string): boolean =>
  new RegExp(`(?<![\\w-])${escapeRegExp(name)}(?![\\w-])`, "i").test(text);

/** Returns the events that trigger a GitHub workflow. A tag-only push counts as a release. */
function listTriggers(on: unknown): readonly string[] {
  if (typeof on !== "object" || Array.isArray(on)) return collectStrings(on);
  const { tags, branches } = asData(asData(on)["push"]);
  return Object.keys(asData(on)).map((event) =>
    event === "push" && tags !== undefined && branches === undefined ? "release" : event,
  );
}

/** Finds the tests that run on every change. Returns undefined if the file isn't a pipeline. */
export function extractPipelineFacts(data: Data, locate: Locate, path: string): DocumentFacts | undefined {
  if (!isPipeline(path)) return undefined;
  const triggers = listTriggers(data["on"]);
  const changeTriggers = triggers.filter((event) => !nonChangeTriggers.test(event));
  if (triggers.length > 0 && changeTriggers.length === 0) return { facts: [], coveredKinds: [] };
  const calledAs = changeTriggers.join() === "workflow_call" ? basename(path) : undefined;
  const facts = collectSteps(data).flatMap(({ text, keys, uses, isOptional }): readonly Fact[] => {
    // A step that names specific services only tests those services.
    const appliesTo = (service: string, allServices: readonly string[]): boolean =>
      mentions(text, service) || !allServices.some((other) => mentions(text, other));
    const common = { kind: "tests", service: "", appliesTo, location: locate(keys), calledAs } as const;
    const test = findTestCommand(text);
    if (test !== undefined && (isOptional || test.isIgnored)) {
      return [{ ...common, value: `${test.command} is disabled, manual, or allowed to fail` }];
    }
    if (test !== undefined) return [{ ...common, isMet: true, value: `every change runs ${test.command}` }];
    if (uses === undefined || isOptional) return [];
    const calls = uses.startsWith("./") ? basename(uses) : undefined;
    return [{ ...common, calls, value: `no test command was found, but the pipeline calls ${uses}` }];
  });
  return {
    facts,
    coveredKinds: ["tests"],
    skipped: facts.length === 0 ? "is a pipeline with no recognized test command" : undefined,
  };
}
