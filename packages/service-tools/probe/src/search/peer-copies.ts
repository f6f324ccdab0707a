// Makes the request that a peer would send. Write skew takes two different rows, such as two doctors who both go off call.
import type { Row } from "../data/effects.ts";
import { listReferences, replaceReferences } from "../requests/references.ts";
import { listValues, replaceValues } from "../requests/values.ts";
import type { RequestValue } from "../requests/values.ts";
import type { Step } from "../types.ts";
import type { ChangedCopy } from "./changed-copies.ts";

const maxCopies = 6;

/** Reduces each row to the values that identify it, and that any part of a request can hold without escapes. */
function listIdentities(rows: readonly Row[]): string[][] {
  const columns = Object.keys(rows[0]![1])
    .map((column) => rows.map(([, fields]) => fields[column]))
    .filter((cells) => new Set(cells).size === rows.length)
    .filter((cells) =>
      cells.every((cell) => typeof cell === "number" || (typeof cell === "string" && /^[\w.@-]+$/.test(cell))),
    );
  return rows.map((_row, index) => columns.map((cells) => String(cells[index])));
}

/** Swaps two rows that the request names, or else the one that it names and another. */
function swapRows(step: Step, values: readonly RequestValue[], rows: readonly Row[]): Step[] {
  const [texts, identities] = [new Set(values.map(({ text }) => text)), listIdentities(rows)];
  const [one, other = identities.find((row) => row !== one)] = identities.filter((row) =>
    row.some((cell) => texts.has(cell)),
  );
  if (one === undefined || other === undefined) return [];
  const edits = values.flatMap((value) => {
    const text = other[one.indexOf(value.text)] ?? one[other.indexOf(value.text)];
    return text === undefined ? [] : [[value, text] as const];
  });
  // A small number may match by chance, such as the team's ID in /teams/1/members/2.
  const fewer = edits.length > 1 ? edits.slice(0, 3).map((_edit, index) => edits.toSpliced(index, 1)) : [];
  return [edits, ...fewer].map((list) => replaceValues(step, list));
}

/** Swaps references to earlier requests on one route, such as two users' sign-ins. */
function swapReferences(step: Step, earlier: readonly Step[]): ChangedCopy[] {
  const used = listReferences(step);
  const pairs = [...Map.groupBy(earlier, ({ route }) => route).values()].flatMap((steps) => {
    const names = steps.flatMap(({ name }) => name ?? []);
    const [one, other = names.find((name) => name !== one)] = names.filter((name) => used.includes(name));
    return one === undefined || other === undefined ? [] : [[one, other] as const];
  });
  return [...(pairs.length > 1 ? [pairs] : []), ...pairs.map((pair) => [pair])].map((swapped) => {
    const names = new Map([...swapped, ...swapped.map(([one, other]) => [other, one] as const)]);
    return {
      step: replaceReferences(step, (whole, name) => whole.replace(name, names.get(name) ?? name)),
      value: `${swapped.map((pair) => pair.join(" and ")).join(", ")} swapped`,
    };
  });
}

export function listPeerCopies(step: Step, earlier: readonly Step[], existing: readonly Row[]): ChangedCopy[] {
  const values = listValues(step);
  const fromRows = [...Map.groupBy(existing, ([table]) => table)].flatMap(([table, rows]) =>
    swapRows(step, values, rows).map((copy) => ({ step: copy, value: `two rows of ${table} swapped` })),
  );
  return [...swapReferences(step, earlier), ...fromRows].slice(0, maxCopies);
}
