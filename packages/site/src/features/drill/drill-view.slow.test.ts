import { computeOutcomes, listPaletteVerbs, createPlayer, readDrill, readMoves, listRoles } from "@fieldbook/drills";
import type { Drill, LogLine, Scores } from "@fieldbook/drills";
import { describe, expect, it } from "vitest";
import { withMergedLabels } from "./changes-view.ts";
import { adjust, initialControls } from "./controls.ts";
import type { Controls } from "./controls.ts";
import { renderDebrief } from "./debrief-view.ts";
import { renderClues, renderDrillText } from "./drill-text.ts";
import { renderConsole } from "./drill-view.ts";
import { formatLatency, formatPercent, formatRate } from "./format.ts";
import { renderServiceGraphs } from "./graphs-view.ts";
import { withoutRepeats } from "./logs-view.ts";
import { buildServiceMap } from "./map-view.ts";
import type { ViewState } from "./view-state.ts";

const common = `drill: The shop is <i>down</i>.
graph:
  sources: { people: { arrivals: poisson 2/s, calls: { to: shop, timeout: 1 s } } }
  services:
    shop: { instances: 2, concurrency: 9, steps: [{ call: { to: stock, timeout: 500 ms } }] }
    stock: { instances: 1, concurrency: 9, steps: [{ work: 20 ms }] }
customers: people
pagedAt: 3 min
ends: 10 min
faults:
  bug: { errors: stock, share: 100 %, at: 2 min, for: 1 h, description: a secret bug }
question:
  text: What <i>broke</i>?
  answers: [{ text: <i>Stock</i>, correct: true, reply: <i>Yes</i> }, { text: The shop, reply: No. }]
story: A <i>secret</i> story.
whyTonight: Bad luck.
clue: { look: services, description: A secret clue. }
leavesOut: A lot.
chapter: operate/on-call-incidents
`;

function load(text: string) {
  const drill = readDrill(common + text, "shop.drill.yaml");
  const outcomes = computeOutcomes(drill);
  const { play } = createPlayer(drill, outcomes);
  const buildViewState = (moves: string, overrides?: Partial<ViewState>): ViewState => ({
    drill,
    attempt: 0,
    role: undefined,
    teamMoves: "",
    state: play(readMoves(moves, drill)),
    controls: initialControls,
    mapWidth: 800,
    ...overrides,
  });
  return {
    data: { id: "shop", drill, outcomes, chapter: { url: "/on-call/", name: "On call" } },
    view: buildViewState,
  };
}

const { data, view } = load(`changes:
  - { at: "3:02", service: stock, kind: config, what: <i>New</i> limits, who: <i>Ines</i>, causes: [bug] }
logs: [{ service: stock, text: <i>Bad</i> limit, during: bug }]`);

const click = (drill: Drill, ...commands: readonly (readonly [string, string])[]): Controls =>
  commands.reduce((controls, [name, value]) => adjust(drill, controls, name, value)!.controls, initialControls);

const extractTitles = (html: string): readonly string[] =>
  [...html.matchAll(/<h2>(.*?)<\/h2>/g)].map(([, title]) => title!);

describe("the drill console", () => {
  it("doesn't name the fault until the debrief", () => {
    for (const moves of ["phone", "phone,act.roll-back:stock:config", "phone,hand-over,tell.0"]) {
      expect(renderConsole(view(moves)).toString()).not.toMatch(/secret|NaN|undefined/);
    }
  });

  it("reports an action's result as an error rate, and says which minute it covers", () => {
    expect(renderConsole(view("phone,act.roll-back:stock:config")).toString()).toContain(
      "Error rate: 100% before, 0% in the first minute after it took effect.",
    );
  });

  it("doesn't present a live reply's last update as its arrival time", () => {
    expect(renderConsole(view("phone,act.escalate:stock,wait,wait,wait")).toString()).toContain("updated 3:08");
  });

  it("includes a short spike in a graph's text alternative", () => {
    const { state } = view("phone");
    const frame = { drill: data.drill, now: state.now, markers: [], height: 40 };
    const render = (spike: number): string => {
      const series = Array.from({ length: 24 }, (_, index) => (index === 13 ? spike : 20_000));
      return renderServiceGraphs(frame, {
        ...state.telemetry.services[1]!,
        p99: { series, current: 20_000 },
      }).toString();
    };
    expect(render(2e6)).toContain("20 ms at 3:04, with a spike to 2.0 s at 3:02.");
    expect(render(30_000)).not.toMatch(/p99 latency: [^"]*spike/);
  });

  it("escapes the drill's text everywhere", () => {
    const finished = view("phone,act.roll-back:stock:config,hand-over,tell.0,explain.1");
    const pages = [
      renderConsole(view("phone,hand-over,tell.0")).toString(),
      renderDebrief(data, finished, { scores: undefined, next: undefined, playground: undefined }).toString(),
      renderDrillText(data, renderClues(data.drill, data.outcomes).text),
    ];
    for (const page of pages) {
      expect(page).toContain("&lt;i&gt;New");
      expect(page).not.toContain("<i>");
    }
  });

  it("reaches every action through the palette, and only offers Run for a complete choice", () => {
    const base = view("phone");
    const canRun = (controls: Controls): boolean =>
      renderConsole({ ...base, controls })
        .toString()
        .includes('data-do="run"');
    const actionIds = listPaletteVerbs(data.drill).flatMap(({ verb, targets }) =>
      targets.flatMap(({ target, options }) => {
        const partial = click(data.drill, ["verb", verb], ["target", target]);
        expect(canRun(partial), `${verb} ${target}`).toBe(options[0]!.amount === undefined);
        if (partial.selection.action !== undefined) return [partial.selection.action];
        const html = renderConsole({ ...base, controls: partial }).toString();
        return [...html.matchAll(/data-do="action\.([^"]+)"/g)].map(([, id]) => id);
      }),
    );
    expect(actionIds).toEqual(data.drill.actions.map(({ id }) => id));
  });

  it("clears later choices when an earlier one changes, and all of them on Cancel", () => {
    const selections = [
      ["verb", "scale"],
      ["target", "shop"],
      ["action", "scale:shop:3"],
      ["prediction", "all"],
    ] as const;
    expect(click(data.drill, ...selections, ["target", "stock"]).selection).toEqual({ verb: "scale", target: "stock" });
    expect(click(data.drill, ...selections, ["cancel", ""]).selection).toEqual({});
  });

  it("gives each role only its own panels", () => {
    const panelsByRole = listRoles(data.drill).map((role) => {
      const html = renderConsole(view("phone", { role, drill: { ...data.drill, panels: role.panels } })).toString();
      const evidence = { impact: "Failed requests", logs: "Bad&lt;/i&gt; limit", changes: "New&lt;/i&gt; limits" };
      return [role.id, Object.entries(evidence).flatMap(([name, text]) => (html.includes(text) ? [name] : []))];
    });
    expect(Object.fromEntries(panelsByRole)).toEqual({
      commander: [],
      liaison: ["impact"],
      "engineer-shop": [],
      "engineer-stock": ["logs"],
      scribe: ["changes"],
    });
  });

  it("shows the dashboards for a drill with its own actions and shuffles the actions", () => {
    const actions = ["fix", "add", "wipe"].map(
      (id) => `  ${id}: { name: ${id}, done: Did it, means: Does it., takes: 1 min, does: [], because: It did. }`,
    );
    const old = load(`changes: [{ at: "2:00", what: New images, who: Ines }]\nactions:\n${actions.join("\n")}`);
    const base = old.view("phone,look.services");
    const pages = Array.from({ length: 20 }, (_, attempt) => renderConsole({ ...base, attempt }).toString());
    expect(extractTitles(pages[0]!).join()).toBe(
      "Service map,Dashboards,Take action,Change log,Instances,Logs,Trace,Calls",
    );
    const firstActions = pages.map((page) => /data-do="action\.(\w+)"/.exec(page)![1]);
    expect(new Set(firstActions)).toEqual(new Set(["fix", "add", "wipe"]));
  });

  it.each([
    ["vault", ["shop>stock", "people>shop", "shop>vault"]],
    ["shop", ["shop>stock", "people>shop"]],
  ])("draws credential renewals from %s unless they'd form a cycle", (issuer, expected) => {
    const text = common
      .replace(
        "  services:",
        `  credentials: { mtls: { lifetime: 1 min, renewAt: 50 %, retryAfter: 9 s, issuer: ${issuer} } }\n$&`,
      )
      .replace("500 ms", "$&, credential: mtls")
      .replace("customers: people", "    vault: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] }\n$&");
    const drill = readDrill(`${text}changes: [{ at: "2:00", what: New images, who: Ines }]`, "shop.drill.yaml");
    const { telemetry } = createPlayer(drill, data.outcomes).play([{ kind: "acknowledge" }]);
    expect(buildServiceMap(telemetry).edges.map(({ from, to }) => `${from}>${to}`)).toEqual(expected);
  });

  it("merges marker labels until none overlap", () => {
    const mergeLabels = (width: number, ...times: readonly number[]): string =>
      withMergedLabels(
        times.map((at, index) => ({ at, kind: "event", label: "ABCD"[index]! })),
        100,
        width + 42,
      )
        .flatMap(({ label }) => label ?? [])
        .join(" ");
    expect(mergeLabels(400, 0, 10, 20, 30)).toBe("A B C D");
    expect(mergeLabels(100, 0, 10, 40, 50)).toBe("A–B C–D");
    // C is far enough from A–B, but C–D isn't.
    expect(mergeLabels(100, 0, 10, 25, 35)).toBe("A–D");
  });

  it("renders the debrief before its replays finish, and then adds the verdicts", () => {
    const link = "phone,act.escalate:stock,hand-over,tell.0,explain.1";
    const render = (scores: Scores | undefined): string =>
      renderDebrief(data, view(link), { scores, next: undefined, playground: undefined }).toString();
    expect(render(undefined)).toMatch(/Replaying the drill.*What happened.* disabled[^>]*>Copy as postmortem/s);
    const scored = render(createPlayer(data.drill, data.outcomes).score(readMoves(link, data.drill)));
    expect(scored).toContain("Got information");
    expect(scored).not.toMatch(/Replaying|disabled|without it,|None helped/);
  });

  it("keeps a rare log line when a common one floods the log", () => {
    const line = (message: string): LogLine => ({ at: 0, level: "WARN", service: "a", instance: "a-1", message });
    const logs = [...Array.from({ length: 50 }, () => line("common")), line("rare")];
    expect(withoutRepeats(logs, 2).map(({ message }) => message)).toEqual(["common", "common", "rare"]);
  });

  it("never rounds a small nonzero error rate to zero, and marks missing data", () => {
    expect([0, 0.0004, 0.004, 0.05, NaN].map(formatPercent)).toEqual(["0%", "<0.1%", "0.4%", "5%", "–"]);
    expect([96_000, 999_600, 61e6, NaN].map(formatLatency)).toEqual(["96 ms", "1.0 s", "61 s", "–"]);
    expect([0, 0.02, 0.44, 1_200].map(formatRate)).toEqual(["0/s", "<0.1/s", "0.4/s", "1,200/s"]);
  });
});
