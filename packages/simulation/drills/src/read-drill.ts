import type { GraphProblem, ServiceGraph } from "@fieldbook/load";
import { checkGraph, problemsOfAction } from "@fieldbook/load";
import type { MapNode, YamlNode } from "@fieldbook/load/declare";
import {
  DeclarationError,
  collectDeclaredNames,
  readGraphTree,
  parseYaml,
  ParseContext,
  readServiceGraph,
  suggest,
} from "@fieldbook/load/declare";
import { buildDrill } from "./build-drill.ts";
import { buildHardMode } from "./build-hard-mode.ts";
import { covers } from "./build-palette.ts";
import type { Drill } from "./drill.ts";
import type { DrillFile } from "./drill-file.ts";
import { createDrillFileReader } from "./drill-file.ts";
import { placeholder } from "./placeholders.ts";
import { expandVariants } from "./read-variants.ts";

/**
 * Parses a drill from YAML. See `docs/reference/drill.md` for the format.
 *
 * @param fileName Used in error messages.
 * @param readFile Loads the service graph if the drill references a file.
 * @throws DeclarationError listing every problem, with its line and a fix.
 * @example
 * const drill = readDrill(readFileSync(path, "utf8"), path);
 */
export function readDrill(text: string, fileName: string, readFile?: (name: string) => string): Drill {
  const parsed = parseYaml(text);
  if (!("tree" in parsed)) {
    throw new DeclarationError(
      parsed.map(({ at, message, hint }) => ({
        file: fileName,
        ...at,
        path: "",
        message,
        hint,
      })),
    );
  }
  const [first, ...variants] = expandVariants(parsed.tree, fileName).map((tree) => {
    const { graph, names } = loadGraph(tree, fileName, readFile);
    const context = new ParseContext(fileName, names);
    for (const { at, message, hint } of parsed.diagnostics) context.reject(at, "", message, hint);
    const faultNames = { incidents: listKeys(tree, "faults"), rollouts: listKeys(tree, "releases") };
    const file = createDrillFileReader(faultNames).read(dropOverriddenOrder(tree), "", context);
    if (file === undefined || context.problems.length > 0) throw new DeclarationError(context.sortedProblems());
    const drill = buildDrill(file, graph);
    const reject = createReject(tree, fileName);
    checkRun(drill, file, reject);
    checkNames(drill, file, reject);
    const hard = buildHardMode(file, graph, drill, (path, message, hint) => reject(path, [{ message, hint }]));
    return { ...drill, ...(hard && { hard }) };
  });
  if (variants.some((variant) => buildFirstScreenKey(variant) !== buildFirstScreenKey(first!))) {
    const message = "The variants differ in their alert, times, or services, which are shown before one is chosen.";
    createReject(parsed.tree, fileName)("variants", [{ message, hint: "Make those the same in every variant." }]);
  }
  return { ...first!, variants };
}

/** Unlike other former keys, `evening` may be in a stored drill along with `order`, which overrides it. */
const dropOverriddenOrder = (tree: YamlNode): YamlNode =>
  tree.kind === "map" && findEntry(tree, "order") !== undefined
    ? { ...tree, entries: tree.entries.filter(({ key }) => key !== "evening") }
    : tree;

const buildFirstScreenKey = ({ name, begins, pagedAt, ends, leads, graph }: Drill): string =>
  JSON.stringify([name, begins, pagedAt, ends, leads, Object.keys(graph.services)]);

type Problem = Pick<GraphProblem, "message" | "hint">;
type Reject = (path: string, problems: readonly Problem[]) => void;

/** Returns a function that throws if there are any problems at a path. */
const createReject =
  (tree: YamlNode, file: string): Reject =>
  (path, problems) => {
    if (problems.length === 0) return;
    const at = findClosestNode(tree, path).at;
    throw new DeclarationError(problems.map(({ message, hint }) => ({ file, ...at, path, message, hint })));
  };

/** Runs the checks that need the whole drill, such as a fault on server 5 of 4. */
function checkRun({ graph, actions, palette, pagedAt, ends }: Drill, file: DrillFile, reject: Reject): void {
  if (ends <= pagedAt) {
    const hint = "Use a later time for ends, or an earlier one for pagedAt.";
    reject("ends", [{ message: "The drill ends before the page fires.", hint }]);
  }
  const faults = Object.keys(file.faults ?? {});
  const releases = Object.keys(file.releases ?? {});
  for (const problem of checkGraph(graph)) {
    const [, list, index] = /^(incidents|rollouts)\[(\d+)\]/.exec(problem.path) ?? [];
    const name = (list === "rollouts" ? releases : faults)[Number(index)];
    reject(name === undefined ? "graph" : `${list === "rollouts" ? "releases" : "faults"}.${name}`, [problem]);
  }
  const allEffects = actions.flatMap(({ does }) => does);
  for (const { id, does } of actions) {
    const response = file.responses?.findLastIndex((entry) => covers(entry, id)) ?? -1;
    const isAuthored = !palette || response >= 0;
    // The palette's own effects are valid by construction, except that a change may cause a fault that can't end.
    const problems = does
      .filter(({ kind }) => isAuthored || kind === "end-incident")
      .flatMap((action): readonly Problem[] => {
        const actionProblems = problemsOfAction(action, graph, allEffects);
        if (actionProblems.length === 0 || action.kind !== "end-incident") return actionProblems;
        const message = `An action can't end "${faults[action.incident % faults.length]}", because traffic and speed are fixed before the drill starts.`;
        return [{ message, hint: "Use another kind of fault, such as slow or errors." }];
      });
    reject(palette ? (isAuthored ? `responses.${response}` : "changes") : `actions.${id}`, problems);
  }
}

/** Checks references to actions, instances, and services that the parser can't resolve by itself. */
function checkNames({ graph, actions, panels, formerly }: Drill, file: DrillFile, reject: Reject): void {
  const reportUnknownAction = (id: string): readonly Problem[] => {
    const [verb = "", target] = id.split(/[: ]+/);
    const similarActions = [`${verb}:${target}:`, `${verb}:`, ""]
      .map((start) => actions.filter((action) => action.id.startsWith(start)))
      .find((matches) => matches.length > 0)!;
    const [input, ...candidates] = [id, ...similarActions.map((action) => action.id)].map((name) =>
      name.replaceAll(":", " "),
    );
    return [{ message: `The palette has no action "${input}".`, hint: suggest(input!, candidates) }];
  };
  for (const [index, response] of (file.responses ?? []).entries()) {
    if (!actions.some(({ id }) => covers(response, id)))
      reject(`responses.${index}`, reportUnknownAction(response.action));
    if (response.reply !== undefined && !response.action.startsWith("escalate")) {
      reject(`responses.${index}`, [{ message: "Only escalate has a reply.", hint: "Remove reply." }]);
    }
    reject(`responses.${index}`, findTextProblems(response.reply ?? "", graph));
  }
  for (const [old, ids] of Object.entries(formerly)) {
    for (const id of ids)
      if (!actions.some((action) => action.id === id)) reject(`formerly.${old}`, reportUnknownAction(id));
  }
  for (const [path, logs = []] of Object.entries({ logs: file.logs, "hard.logs": file.hard?.logs })) {
    for (const [index, { service, instance = 1 }] of logs.entries()) {
      const { instances } = graph.services[service]!;
      const message = `${service} has no instance ${instance}.`;
      if (instance > instances) reject(`${path}.${index}`, [{ message, hint: `Use a number from 1 to ${instances}.` }]);
    }
  }
  for (const [id, text] of Object.entries(file.hard?.looks ?? {}))
    reject(`hard.looks.${id}`, findTextProblems(text, graph));
  for (const panel of panels) {
    if (panel.kind === "text") reject(`looks.${panel.id}`, findTextProblems(panel.text, graph));
  }
}

/** Finds placeholders for unknown services. Other braces, such as `{id}` in a path, are plain text. */
function findTextProblems(text: string, { services }: ServiceGraph): readonly Problem[] {
  return [...text.matchAll(placeholder)].flatMap(([input, metric, name]) => {
    if (Object.hasOwn(services, name!)) return [];
    const candidates = Object.keys(services).map((service) => `{${metric} ${service}}`);
    return [{ message: `${input}: there's no such service.`, hint: `Use ${candidates.join(" or ")}.` }];
  });
}

const findEntry = (tree: YamlNode, name: string): YamlNode | undefined =>
  tree.kind === "map"
    ? tree.entries.find(({ key }) => key === name)?.value
    : tree.kind === "list"
      ? tree.items[Number(name)]
      : undefined;

/** Returns the node at a path such as "faults.no-index", or its nearest existing ancestor. */
const findClosestNode = (tree: YamlNode, path: string): YamlNode =>
  path.split(".").reduce((node, name) => findEntry(node, name) ?? node, tree);

const listKeys = (tree: YamlNode, name: string): readonly string[] => {
  const node = findEntry(tree, name);
  return node?.kind === "map" ? node.entries.map(({ key }) => key) : [];
};

interface NamedGraph {
  readonly graph: ServiceGraph;
  readonly names: ConstructorParameters<typeof ParseContext>[1];
}

/** Parses the service graph first, because the rest of the file refers to its services. */
function loadGraph(tree: YamlNode, fileName: string, readFile: ((name: string) => string) | undefined): NamedGraph {
  const node = findEntry(tree, "graph");
  if (node?.kind === "scalar" && readFile !== undefined) {
    const graph = readServiceGraph(readFile(node.text), node.text);
    return { graph, names: collectNames(graph) };
  }
  if (node?.kind !== "map") {
    const at = node?.at ?? tree.at;
    const message = "A drill needs a service graph.";
    const hint = "Add graph: with sources and services under it, or with the name of a graph file.";
    throw new DeclarationError([{ file: fileName, ...at, path: "graph", message, hint }]);
  }
  const misplaced = node.entries.find(({ key }) => key === "incidents" || key === "rollouts");
  if (misplaced !== undefined) {
    const message = `A drill's graph can't have ${misplaced.key}.`;
    const hint = `Move them to ${misplaced.key === "incidents" ? "faults" : "releases"} and name each one, so that an action can end it.`;
    throw new DeclarationError([{ file: fileName, ...misplaced.keyAt, path: `graph.${misplaced.key}`, message, hint }]);
  }
  const completed = withNameAndDuration(node);
  const context = new ParseContext(fileName, collectDeclaredNames(completed));
  const graph = readGraphTree(completed, context);
  if (graph === undefined) throw new DeclarationError(context.sortedProblems());
  return { graph, names: collectNames(graph) };
}

const collectNames = (graph: ServiceGraph): NamedGraph["names"] => ({
  service: Object.keys(graph.services),
  source: Object.keys(graph.sources),
  zone: Object.keys(graph.zones ?? {}),
  credential: Object.keys(graph.credentials ?? {}),
});

/** Fills in the name and duration, which an inline graph can omit because the drill has its own. */
function withNameAndDuration(node: MapNode): MapNode {
  const missing = Object.entries({ name: "The company", duration: "1 h" }).filter(
    ([name]) => !node.entries.some(({ key }) => key === name),
  );
  const added = missing.map(([key, text]) => ({
    key,
    keyAt: node.at,
    value: { kind: "scalar", text, at: node.at } as const,
  }));
  return { ...node, entries: [...node.entries, ...added] };
}
