import type { ClaimPart, ClaimView, FigureControl, Tone } from "@fieldbook/content/browser";
import { capitalize } from "@fieldbook/kernel/internal";
import type { Claim, ClaimSide } from "@fieldbook/lab";
import { uiText } from "../../shared/i18n/ui-text.ts";

/** A claim's presentation, with every default filled in. */
export type FullView = Required<Omit<ClaimView, "pass">> & Pick<ClaimView, "pass">;

/** More columns than this don't fit on a phone. */
const maxDefaultParts = 3;

function chooseForm({ figure, expect }: Claim): FullView["form"] {
  if (figure?.kind === "sweep" || figure?.kind === "time" || figure?.kind === "operations") return "chart";
  return "property" in expect && figure?.kind !== "bars" ? "runs" : "columns";
}

/** Returns the result that the claim checks, and any others that its figure names. */
function chooseParts({ figure, expect, experiment }: Claim): readonly ClaimPart[] {
  const named = figure !== undefined && "metrics" in figure ? figure.metrics : [];
  const metrics = [...new Set("metric" in expect ? [expect.metric, ...named] : named)].map((name): ClaimPart => ({
    of: name,
    tone: "plain",
    words: `${experiment.metrics[name]!.label}: {}`,
  }));
  if ("metric" in expect) return metrics.slice(0, maxDefaultParts);
  const words = uiText.runsViolate(experiment.properties[expect.property]!.description);
  const violations: ClaimPart = {
    of: "violations",
    tone: "bad",
    words: figure?.kind === "runs" ? uiText.runsWhere(figure.violated) : words,
  };
  return [violations, ...metrics].slice(0, maxDefaultParts);
}

/** A metric doesn't say which direction is better, so only a property gives a side its color. */
function chooseTone({ expect }: ClaimSide, fallback: Tone): Tone {
  if ("metric" in expect) return fallback;
  return expect.kind === "holds" ? "ok" : "bad";
}

const maxSliderSteps = 100;

/** Returns the claim's own `slider`, for a figure whose page lists no controls. */
function chooseControls({ slider, experiment }: Claim): readonly FigureControl[] {
  const spec = slider && experiment.parameters[slider.parameter];
  if (slider === undefined || spec === undefined || !("min" in spec)) return [];
  const {
    parameter: name,
    label = capitalize(spec.label),
    from = spec.min,
    to = spec.max,
    step = spec.step ?? 1,
  } = slider;
  const stride = step * Math.ceil((to - from) / step / maxSliderSteps);
  const stops = Array.from({ length: Math.ceil((to - from) / stride) }, (_, index) =>
    Number((from + index * stride).toPrecision(10)),
  );
  return [{ name, label, stops: [...stops, to], isImplicit: true }];
}

/** Completes a chapter's choices for a claim. */
export function completeView(claim: Claim, view: ClaimView = {}): FullView {
  const form = view.form ?? (claim.scene === undefined ? chooseForm(claim) : "scene");
  return {
    form,
    title: view.title ?? claim.description.replaceAll(/[{}]/g, ""),
    axis: view.axis ?? (claim.figure?.kind === "time" ? claim.figure.panel : ""),
    pass: view.pass,
    parts: view.parts ?? chooseParts(claim),
    labels: view.labels ?? [claim.label ?? uiText.asClaimed, claim.control.label],
    controls: view.controls ?? (form === "scene" || form === "sentence" ? [] : chooseControls(claim)),
    tones: view.tones ?? [chooseTone(claim, "plain"), chooseTone(claim.control, "gone")],
  };
}
