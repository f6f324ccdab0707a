import type { ShardPicture } from "@fieldbook/lab/internal";
import { count, cross, dot, path, rect, text } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { DrawFrame, SceneView } from "../../kind.ts";
import type { FindFault } from "./fault.ts";

const [top, pitch] = [26, 25];

export function drawShards({ servers }: ShardPicture, view: SceneView, findFault: FindFault): DrawFrame {
  const states = view.events.filter((event) => event.kind === "state");
  const names = [...new Set(states.map(({ of }) => of))].toSorted((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  const most = Math.max(...states.map(({ value }) => Number(value)));
  const rowY = (server: number): number => top + server * pitch + 10;
  const base = top + servers * pitch + 62;
  return (time, width) => {
    const left = isNarrow(width) ? 24 : 76;
    const step = (width - left - 4) / names.length;
    const radius = Math.min(4.5, step * 0.36);
    const tenants = new Map(states.filter(({ at }) => at <= time).map(({ of, value }) => [of, Number(value)]));
    let svg = text(0, 13, `Each column is one of ${names.length} sets of servers`, "muted");
    for (let server = 0; server < servers; server += 1) {
      const isDown = findFault(server, time);
      svg += rect(0.5, rowY(server) - 10, width - 1, 21, isDown ? "box bad" : "box", 5);
      svg += text(
        7,
        rowY(server) + 5,
        `${left > 24 ? "Server " : ""}${server + 1}`,
        isDown ? "bad bold small" : "muted small",
      );
    }
    const totals = { ok: 0, retry: 0, bad: 0 };
    for (const [index, name] of names.entries()) {
      const size = tenants.get(name) ?? 0;
      if (size === 0) continue;
      const [members, x] = [name.split(",").map(Number), left + (index + 0.5) * step];
      const lost = members.filter((server) => findFault(server, time)).length;
      const tone = lost === members.length ? "bad" : lost > 0 ? "retry" : "ok";
      const height = (size / most) * 38;
      totals[tone] += size;
      if (tone === "bad") svg += rect(x - step / 2, top - 4, step, base - top + 8, "box bad", 3);
      svg += path(`M${x} ${rowY(members[0]!)}V${rowY(members.at(-1)!)}`, `line ${tone}`, radius / 2.5);
      for (const server of members)
        svg += findFault(server, time) ? cross(x, rowY(server), radius * 0.85) : dot(x, rowY(server), tone, radius);
      svg += rect(x - step * 0.35, base - height, step * 0.7, height, tone);
    }
    svg +=
      text(0, base - 46, "Customers on each set", "muted small halo") +
      text(0, base + 22, `${count(totals.ok)} unaffected`, "ok bold");
    if (totals.retry) svg += text(0, base + 40, `${count(totals.retry)} still have a server`, "retry bold");
    if (totals.bad) svg += text(width, base + 24, `${count(totals.bad)} down`, "bad big end");
    return { svg, height: base + 46, readings: { down: totals.bad, degraded: totals.retry, sets: names.length } };
  };
}
