import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Body } from "@fieldbook/lab";
import { logShipping } from "../../scenarios/log-shipping.system.ts";
import type { ServerState } from "../../scenarios/log-shipping.system.ts";
import type { Call, Cast, Cell, Rules } from "../puzzle.ts";

const takeover = seconds(15);
/** A standby only checks for silence this often. */
const checkInterval = milliseconds(250);
/** The log entry for Ann's order. */
const order = 9;

const labels: Readonly<Record<string, string>> = {
  save: "Buy a kettle",
  save_ok: "Thank you!",
  ship: "Heartbeat",
  has: "My position",
  error: "Sorry",
};

const read = ({ role, log, heard, waiting, isAlone, config }: ServerState) => ({
  leads: role === "primary",
  log: [...log],
  heardAt: Math.max(...heard.values()),
  waitingSince: waiting[0]?.since,
  timeout: config.patience,
  isAlone,
});

type Content = Body & { readonly entries?: readonly number[] };

const hasOrder = (body: Content | undefined): boolean => body?.entries?.includes(order) === true;

const cast: Cast<ServerState, Content, ReturnType<typeof read>> = {
  system: logShipping.with({ config: { standbys: 1, takeover, apply: 1 } }),
  nodes: 2,
  lanes: { c1: "Ann", n1: "Primary", n2: "Standby" },
  horizon: takeover + seconds(1),
  foldsResends: true,
  read,
  panel({ leads, log, heardAt, waitingSince, timeout, isAlone }, { node }) {
    const fields = { Log: log.map((id): Cell => ({ text: `${id}`, tone: id === order ? "ok" : "plain" })) };
    if (!leads) {
      const until = Math.ceil((heardAt + takeover) / checkInterval) * checkInterval;
      return { status: "Following", fields, timer: { label: "Takes over", until, length: takeover } };
    }
    if (waitingSince === undefined) {
      const status = isAlone ? "On its own" : "Taking orders";
      return { status: node === "n2" ? "New primary" : status, tone: "ok", isInCharge: true, fields };
    }
    const timer = timeout > 0 ? { label: "Gives up", until: waitingSince + timeout, length: timeout } : undefined;
    return { status: "Needs a copy", tone: "retry", isInCharge: true, fields, timer };
  },
  clientPanel: ([output]) =>
    output === undefined
      ? { status: "Waiting…", tone: "retry", fields: { Expects: [] } }
      : { status: "Was thanked", tone: "ok", fields: { Expects: [{ text: "kettle", icon: "kettle", tone: "ok" }] } },
  note({ before, after, body, isFixed }) {
    const isStored = after.log.includes(order);
    if (after.leads && !before.leads) return isStored ? ["takes over", "ok"] : ["takes over without 9", "retry"];
    if (before.leads && !after.leads) return ["steps down, discards its log", "retry"];
    if (after.isAlone && !before.isAlone) return ["gives up waiting", "retry"];
    if (isStored && !before.log.includes(order))
      return after.waitingSince === undefined ? ["stores 9", "ok"] : ["stores 9 and waits", isFixed ? "fix" : "ok"];
    return hasOrder(body) ? ["ignores it", "gone"] : undefined;
  },
  label: (body) => (hasOrder(body) ? "Entry 9" : labels[body.type]),
  holds: (body) => body.type === "save" || body.type === "save_ok" || hasOrder(body),
};

const save = (id: number): Call => ({ f: "save", input: id, node: 0, body: { type: "save", id } });

const shared = {
  cast,
  from: milliseconds(1),
  calls: [{ ...save(7), client: 1, at: 1 }, { ...save(8), client: 1, at: 1 }, save(order)],
  faults: ["crash.n1", "cut.n1.n2"],
  property: "acknowledged-is-kept",
};

export const lostOrder: Rules = {
  ...shared,
  broken: { config: { copies: 0 } },
  solution: ["deliver.c1.n1.save.1", "deliver.n1.c1.save_ok.1", "drop.n1.n2.ship.1", "crash.n1", "wait"],
};

export const semiSynchronous: Rules = {
  ...shared,
  broken: { config: { patience: seconds(10) } },
  solution: ["deliver.c1.n1.save.1", "wait", "deliver.n1.c1.save_ok.1", "crash.n1", "wait"],
};
