import { capitalize } from "@fieldbook/kernel/internal";
import { escapeText } from "../../drawing/figures/svg.ts";
import { drawHistory } from "./history-figure.ts";
import { checkHistory } from "./check-history.ts";
import type { OrderedEvent, Explanation, HistoryVerdict } from "./check-history.ts";
import { drawMap } from "./map-figure.ts";
import { getEdgeId, rollback } from "./edge.ts";
import type { ExampleOperation, MapEdge } from "./edge.ts";
import { edges } from "./edges.ts";
import { models, availabilityLabels } from "./models.ts";
import type { ConsistencyModel, ModelId } from "./models.ts";
import { products } from "./products.ts";

const headings = { single: "Single objects", transactions: "Transactions" } as const;

/** Renders the map and all of its descriptions, from strongest to weakest, so it reads as a list on small screens. */
export function renderMap(claimUrl: (claim: string) => string | undefined): string {
  const list = (["single", "transactions"] as const).map((scope) => {
    const ids = (Object.keys(models) as ModelId[]).filter((id) => models[id].scope === scope);
    const items = ids.map((id) => {
      const outgoing = edges.filter(({ from }) => from === id);
      return [renderModel(id, outgoing), ...outgoing.map((edge) => renderEdge(edge, claimUrl))].join("\n");
    });
    return `<h2 id="${scope}">${headings[scope]}</h2>\n${items.join("\n")}`;
  });
  return `<div class="map not-content"><div class="map-frame">
<div class="map-canvas">${drawMap()}</div>
<div class="map-list">${list.join("\n")}</div>
</div></div>`;
}

const getGuarantee = (id: ModelId): string => {
  const { name, guarantee = name }: ConsistencyModel = models[id];
  return guarantee;
};

function renderModel(id: ModelId, outgoing: readonly MapEdge[]): string {
  const { name, description, availability }: ConsistencyModel = models[id];
  const providers = products
    .filter(({ model }) => model === id)
    .map(({ product, setting, isDefault }) => `${product}, ${setting}${isDefault === true ? " (default)" : ""}`);
  const providedBy =
    providers.length === 0 ? "" : `<p class="map-providers">Provided by ${escapeText(providers.join(" · "))}</p>`;
  const renderLink = (edge: MapEdge, question: string): string =>
    `<li><a href="#${getEdgeId(edge)}">${escapeText(question)}</a></li>`;
  const incoming = edges.filter(({ to }) => to === id);
  // List this model's anomalies first, then those of weaker models.
  const anomalyLinks = incoming.map((edge) =>
    renderLink(
      edge,
      incoming.length === 1 ? "What can go wrong here?" : `What can go wrong here, unlike ${models[edge.from].name}?`,
    ),
  );
  const weakerLinks = outgoing.map((edge) =>
    renderLink(edge, `What goes wrong one step down, with ${getGuarantee(edge.to)}?`),
  );
  const list = (kind: string, items: readonly string[]): string =>
    items.length === 0 ? "" : `<ul class="${kind}">${items.join("")}</ul>`;
  return `<section class="map-item map-details ${availabilityLabels[availability].mark}" id="${id}" tabindex="-1">
<h3>${escapeText(capitalize(name))}</h3>
<p class="map-description">${escapeText(description)}</p>
<p class="map-availability">${escapeText(availabilityLabels[availability].description)}</p>
${providedBy}${list("map-anomalies", anomalyLinks)}${list("map-weaker", weakerLinks)}
</section>`;
}

function renderEdge(edge: MapEdge, claimUrl: (claim: string) => string | undefined): string {
  const id = getEdgeId(edge);
  const { from, to, example, history, quizSide, reasons, impact, claim } = edge;
  const verdicts = { from: checkHistory(history, from), to: checkHistory(history, to) };
  const names = { from: models[from].name, to: models[to].name };
  const isAllowed = verdicts[quizSide].allowed;
  const renderView = (side: "from" | "to"): string => {
    const verdict = verdicts[side];
    return `<section class="map-view" data-view="${side}">
<h4><span class="map-perspective">As ${escapeText(names[side])} sees it: </span>${verdict.allowed ? "Allowed. This explains it:" : "Not allowed. These can’t all be true:"}</h4>
${drawHistory(history, `${id}-${side}`, getAnnotations(verdict))}
${
  verdict.allowed
    ? selectInformativeOrders(verdict.explanations, history)
        .map((item) => renderExplanation(item, history))
        .join("\n")
    : ""
}
<p>${escapeText(reasons[side])}</p>
</section>`;
  };
  const run = claim === undefined ? undefined : claimUrl(claim);
  const next = edges[edges.indexOf(edge) + 1];
  const links = [
    ...(run === undefined ? [] : [`<a href="${escapeText(run)}">See it happen in a run</a>`]),
    ...(next === undefined
      ? []
      : [
          `<a class="map-next" href="#${getEdgeId(next)}">Next: from ${escapeText(models[next.from].name)} down to ${escapeText(models[next.to].name)}</a>`,
        ]),
  ];
  return `<details class="map-item map-step" data-step="${id}">
<summary>From ${escapeText(names.from)} down to ${escapeText(names.to)}</summary>
<div id="${id}" tabindex="-1">
<p class="map-example">${escapeText(example)}</p>
<div class="map-plain">${drawHistory(history, id, {})}</div>
<p class="map-question">Your store guarantees <em>${escapeText(getGuarantee(edge[quizSide]))}</em>. Can this happen?</p>
<div class="map-guesses" data-right="${isAllowed ? "yes" : "no"}"><button type="button" value="yes">Yes, it can</button> <button type="button" value="no">No, never</button></div>
<details class="map-answer"><summary>See the answer</summary>
<p class="map-feedback" role="status" data-right="${isAllowed ? "Correct: it can." : "Correct: never."}">${isAllowed ? "Yes, it can." : "No, never."}</p>
<fieldset class="map-switch"><legend>View as</legend>${(["from", "to"] as const)
    .map(
      (side) =>
        `<label><input type="radio" name="${id}-view" value="${side}"${side === quizSide ? " checked" : ""}>As ${escapeText(names[side])} sees it</label>`,
    )
    .join("")}</fieldset>
${renderView("from")}
${renderView("to")}
<p class="map-impact"><strong>Does it matter?</strong> ${escapeText(impact)}</p>
<p class="map-links">${links.join(" ")}</p>
</details>
</div>
</details>`;
}

/** Returns the figure's annotations. An order is drawn only if everyone shares it. */
function getAnnotations(verdict: HistoryVerdict): {
  readonly marked?: readonly number[];
  readonly order?: readonly OrderedEvent[];
} {
  if (!verdict.allowed) return { marked: verdict.marked };
  const [first, ...others] = verdict.explanations;
  return first?.kind === "order" && others.length === 0 ? { order: first.events } : {};
}

/** Omits orders that match real time, unless they all do. */
function selectInformativeOrders(
  explanations: readonly Explanation[],
  history: readonly ExampleOperation[],
): readonly Explanation[] {
  const matchesRealTime = ({ kind, events }: Explanation): boolean =>
    kind === "order" &&
    events.every(
      ({ operationIndex }, index) =>
        history[operationIndex]!.from >= history[events[index - 1]?.operationIndex ?? operationIndex]!.from,
    );
  const others = explanations.filter((explanation) => !matchesRealTime(explanation));
  return others.length === 0 ? explanations : others;
}

function renderExplanation({ of, kind, events }: Explanation, history: readonly ExampleOperation[]): string {
  const owner = of === undefined ? undefined : getName(history[of]!.who);
  const title =
    kind === "copy"
      ? `The replica that served ${owner ?? "them"} had:`
      : owner === undefined
        ? "One order for everyone:"
        : `An order for ${owner}:`;
  const items = events.map(({ operationIndex, steps }) => {
    const { who, steps: all } = history[operationIndex]!;
    const description = steps.length === 0 ? rollback : steps.map((step) => all[step]!.description).join(", ");
    return `<li>${escapeText(`${getName(who)} ${description}`)}</li>`;
  });
  const list = items.length === 0 ? "<p>nothing yet</p>" : `<ol>${items.join("")}</ol>`;
  return `<div class="map-order"><p>${escapeText(title)}</p>${list}</div>`;
}

const getName = (who: string): string => {
  if (who === "you") return who;
  return who === "colleague" || who === "boss" ? `your ${who}` : `the ${who}`;
};
