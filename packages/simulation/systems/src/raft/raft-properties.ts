/** The safety properties in figure 3 of the paper. */
import { createViolation } from "@fieldbook/engine";
import type { Observed, Property } from "@fieldbook/engine";
import {
  electionSafetyWording,
  leaderAppendOnlyWording,
  leaderCompletenessWording,
} from "@fieldbook/engine/former-wordings";
import type { Entry, Snapshot } from "./raft-log.ts";
import { getEntryAt, lastIndex, lastTerm, termAt } from "./raft-log.ts";
import type { RaftState } from "./raft-state.ts";
import { describeEntry } from "./raft-text.ts";

type Server = Observed<RaftState>;

/** Distinguishes commands of the same type. A duplicate client request counts as the same command. */
function getEntryKey({ command }: Entry): string {
  if (command.type === "no-op") return "";
  if (command.type === "members") return command.members.join(" ");
  return `${command.request.src} ${command.request.body.msg_id}`;
}

const isSameEntry = (a: Entry, b: Entry): boolean =>
  a.term === b.term && a.command.type === b.command.type && getEntryKey(a) === getEntryKey(b);

export const electionSafety: Property<RaftState> = {
  id: "election-safety",
  description: "At most one leader can be elected in a given term.",
  formerWording: electionSafetyWording,
  watch() {
    const leaders: string[] = [];
    return ({ name, state }) => {
      if (state.role !== "leader") return undefined;
      const { term } = state.ballot;
      const other = (leaders[term] ??= name);
      return other === name
        ? undefined
        : createViolation("two-leaders", "{other} and {node} are both leaders in term {term}.", {
            other,
            node: name,
            term,
          });
    };
  },
};

export const leaderAppendOnly: Property<RaftState> = {
  id: "leader-append-only",
  kind: "step",
  description: "A leader never overwrites or deletes entries in its log; it only appends new entries.",
  formerWording: leaderAppendOnlyWording,
  watch() {
    const leaders = new Map<string, { term: number; last: number }>();
    return ({ name, state }) => {
      if (state.role !== "leader") return undefined;
      const { term } = state.ballot;
      const last = lastIndex(state.log);
      const previous = leaders.get(name);
      if (previous?.term !== term) {
        leaders.set(name, { term, last });
        return undefined;
      }
      if (last < previous.last) return `${name} is the leader in term ${term}, but its log shrank to ${last}.`;
      previous.last = last;
      return undefined;
    };
  },
};

/** Checked by induction: entries with the same index and term must be identical, and so must the terms before them. */
export const logMatching: Property<RaftState> = {
  id: "log-matching",
  kind: "step",
  description: "If two logs have an entry with the same index and term, they agree in all entries up to it.",
  watch() {
    const entriesByPosition = new Map<
      number,
      { readonly entry: Entry; readonly before: number; readonly in: string }
    >();
    const lastChecked = new Map<string, { index: number; term: number; snapshot: Snapshot }>();
    return ({ name, state: { log } }) => {
      const index = lastIndex(log);
      const term = lastTerm(log);
      const last = lastChecked.get(name);
      const { snapshot } = log;
      if (last?.index === index && last.term === term && last.snapshot === snapshot) return undefined;
      lastChecked.set(name, { index, term, snapshot });
      for (let at = index; at > snapshot.index; at -= 1) {
        const entry = getEntryAt(log, at)!;
        const before = termAt(log, at - 1);
        const key = at * 100_000 + entry.term;
        const other = entriesByPosition.get(key);
        if (other === undefined) entriesByPosition.set(key, { entry, before, in: name });
        else if (other.before !== before || (other.entry !== entry && !isSameEntry(other.entry, entry))) {
          const [firstText, secondText] =
            other.before === before
              ? [`is ${describeEntry(other.entry)}`, describeEntry(entry)]
              : [`of term ${entry.term} follows one of term ${other.before}`, `one of term ${before}`];
          return `Entry ${at} ${firstText} in ${other.in}, but ${secondText} in ${name}.`;
        }
      }
      return undefined;
    };
  },
};

/** Tracks the entries that servers have reported as committed. */
class CommittedLog {
  readonly entries: (Entry | undefined)[] = [];
  /**
   * The term of the first server that shows an entry as committed, which is the leader that committed it. It may be later
   * than the entry's own term, and the winner of an older election doesn't have to have the entry.
   */
  readonly terms: number[] = [];
  readonly #commitIndexes = new Map<string, number>();

  /** Records the server's newly committed entries and returns any conflict with other servers. */
  add({ name, state: { ballot, log, commitIndex } }: Server): string | undefined {
    const lastChecked = this.#commitIndexes.get(name) ?? 0;
    if (commitIndex === lastChecked) return undefined;
    this.#commitIndexes.set(name, commitIndex);
    for (let index = Math.max(lastChecked, log.snapshot.index) + 1; index <= commitIndex; index += 1) {
      const entry = getEntryAt(log, index);
      if (entry === undefined) {
        return `${name} has committed up to ${commitIndex}, its log ends at ${lastIndex(log)}.`;
      }
      this.terms[index] ??= ballot.term;
      const other = (this.entries[index] ??= entry);
      if (other !== entry && !isSameEntry(other, entry)) {
        return `${name} commits ${describeEntry(entry)} as entry ${index}, where ${describeEntry(other)} was committed.`;
      }
    }
    return undefined;
  }
}

export const leaderCompleteness: Property<RaftState> = {
  id: "leader-completeness",
  kind: "step",
  description: "An entry committed in a term is in the logs of the leaders of all later terms.",
  formerWording: leaderCompletenessWording,
  watch() {
    const committed = new CommittedLog();
    const checkedTerms = new Map<string, number>();
    return (server) => {
      committed.add(server);
      const { name, state } = server;
      if (state.role !== "leader" || checkedTerms.get(name) === state.ballot.term) return undefined;
      checkedTerms.set(name, state.ballot.term);
      for (let index = committed.entries.length - 1; index > state.log.snapshot.index; index -= 1) {
        const entry = committed.entries[index];
        // Entries from this term are its own, and later entries belong to later leaders.
        if (entry === undefined || committed.terms[index]! >= state.ballot.term) continue;
        const actual = getEntryAt(state.log, index);
        if (actual !== undefined && isSameEntry(actual, entry)) continue;
        return `${name} is the leader in term ${state.ballot.term} but is missing ${describeEntry(entry)}, which was committed at index ${index}.`;
      }
      return undefined;
    };
  },
};

/** Applies a committed entry correctly: each request once, and none older than the client's last. */
function execute({ command }: Entry, store: Map<number, number>, last: Map<string, number>): void {
  if (command.type !== "request") return;
  const { src, body } = command.request;
  const requestId = body.msg_id!;
  if (requestId <= (last.get(src) ?? -1)) return;
  last.set(src, requestId);
  if (body.type === "write") store.set(body.key, body.value);
  else if ((store.get(body.key) ?? null) === body.from) store.set(body.key, body.to);
}

/** Describes a difference, such as "key 0: 87 instead of 46". Returns "" if there's none. */
function describeDifferences(actual: ReadonlyMap<number, number>, expected: ReadonlyMap<number, number>): string {
  const mismatch = [...new Set([...actual.keys(), ...expected.keys()])].filter(
    (key) => actual.get(key) !== expected.get(key),
  );
  return mismatch
    .map((key) => `key ${key}: ${actual.get(key) ?? "nothing"} instead of ${expected.get(key) ?? "nothing"}`)
    .join(", ");
}

export const stateMachineSafety: Property<RaftState> = {
  id: "state-machine-safety",
  kind: "step",
  description:
    "No two servers commit different entries at the same index, and each server's store matches its applied entries.",
  watch() {
    const committed = new CommittedLog();
    const store = new Map<number, number>();
    const last = new Map<string, number>();
    /** The state that results from applying the entries up to each index. */
    const stores: ReadonlyMap<number, number>[] = [new Map()];
    const lastChecked = new Map<string, number>();
    return (server) => {
      const contradiction = committed.add(server);
      if (contradiction !== undefined) return contradiction;
      for (
        let entry = committed.entries[stores.length];
        entry !== undefined;
        entry = committed.entries[stores.length]
      ) {
        execute(entry, store, last);
        stores.push(new Map(store));
      }
      const { name, state } = server;
      if (lastChecked.get(name) === state.lastApplied) return undefined;
      lastChecked.set(name, state.lastApplied);
      const mismatch = describeDifferences(state.machine.store, stores[state.lastApplied] ?? new Map());
      return mismatch === "" ? undefined : `After entry ${state.lastApplied}, ${name} has ${mismatch}.`;
    };
  },
};

/** Every member has applied the latest leader's whole log. Removed servers may keep requesting votes. */
export function hasConverged(core: readonly Server[]): boolean {
  let leader: Server | undefined;
  for (const server of core) {
    const { role, ballot } = server.state;
    if (role === "leader" && ballot.term > (leader?.state.ballot.term ?? 0)) leader = server;
  }
  if (leader === undefined) return false;
  const { members, log } = leader.state;
  // A removed leader steps down once its removal commits.
  if (!members.includes(leader.name)) return false;
  return core.every(({ name, state }) => !members.includes(name) || state.lastApplied === lastIndex(log));
}
