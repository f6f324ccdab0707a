import { capitalize, pluralize } from "@fieldbook/kernel/internal";
import type { Failure } from "../scenarios/model.ts";
import { formatSeconds } from "../scenarios/time.ts";
import { buildPileUpScene, buildRequestScene } from "./cache-scenes.ts";
import { cpus, getLatency, timeout, ttl } from "./cache.ts";
import type { CacheRun, Query, Visit } from "./cache.ts";

const listQueries = ({ queries }: CacheRun, key: string): Query[] => queries.filter(({ visit }) => visit.key === key);

const describeTimeouts = ({ visits }: CacheRun): string =>
  `${pluralize(visits.filter((visit) => getLatency(visit) > timeout).length, "request times", "requests time")} out`;

function checkQueries(run: CacheRun): Failure | undefined {
  const latest = new Map<string, Query>();
  for (const query of run.queries) {
    const {
      visit: { key },
      at,
      location,
    } = query;
    const previous = latest.get(key);
    latest.set(key, query);
    if (previous === undefined || previous.end <= at) continue;
    const own = listQueries(run, key);
    const count = own.filter((other) => other.at < previous.end && other.end >= previous.end).length;
    const finished = own.find(({ end }) => end === at && query.visit.at < at);
    const slowdown = count > cpus ? ` They share ${cpus} CPUs, so they all slow down.` : "";
    const hasTimeouts = run.visits.some((visit) => getLatency(visit) > timeout);
    return {
      message: `the database has ${count} queries for ${key} at once${hasTimeouts ? `, and ${describeTimeouts(run)}` : ""}.`,
      cause:
        finished === undefined
          ? `Your code started a query for ${key} while another was already loading the same page.${slowdown}`
          : `When the query for ${key} ${finished.page === undefined ? "failed" : "finished"}, your code let the waiting requests start their own.${slowdown}`,
      location,
      scene: {
        ...buildPileUpScene(
          run,
          { key, at },
          "work",
          "**Every dot in the database is loading the same page.** One would do.",
        ),
        ...(previous.end < at + 3_000 && { still: previous.end - 1 }),
      },
    };
  }
  return undefined;
}

function checkResponse(run: CacheRun, visit: Visit): Failure | undefined {
  const {
    key,
    responses: [response, second],
  } = visit;
  if (response === undefined) return undefined;
  const fail = (message: string, cause: string): Failure => ({
    message,
    cause,
    scene: buildRequestScene(run, visit, capitalize(message)),
  });
  if (second !== undefined) {
    return fail(
      "a request gets two responses.",
      second.at === response.at
        ? "Your code responded twice when the query finished. The request that started it may be in the waiting list too."
        : "Your code kept the request after responding, and responded again when a later query finished.",
    );
  }
  if (response.page === undefined) {
    const failed = listQueries(run, key).findLast(({ page, end }) => page === undefined && end <= response.at);
    if (failed !== undefined && failed.end >= visit.at) return undefined;
    return fail(
      `a request for ${key} fails while the database is healthy.`,
      failed === undefined
        ? `No query for ${key} had failed. Your code rejected the request instead of having it wait for the page.`
        : "Your code reused an error from before the request arrived, instead of starting a new query.",
    );
  }
  const source = run.queries.find(({ page }) => page === response.page)!;
  if (source.visit.key !== key) {
    return fail(
      `a client asks for ${key} and gets ${source.visit.key}.`,
      "Your code shared one query between different pages. Only requests with the same key can share a result.",
    );
  }
  if (visit.at < source.end + ttl) return undefined;
  return fail(
    `a client gets an expired copy of ${key}.`,
    `Your code kept the result of a query that had finished ${formatSeconds(visit.at - source.end)} earlier, and served it after the cache had dropped it.`,
  );
}

function explainTimeout(run: CacheRun, visit: Visit): Failure {
  const { key, at } = visit;
  const message = `${describeTimeouts(run)}.`;
  const own = listQueries(run, key);
  const describe = ({ page, end }: Query): string =>
    `The query for ${key} ${page === undefined ? "failed" : "finished"} at ${formatSeconds(end)}`;
  const missed = own.find(({ end }) => end > at && end <= at + timeout);
  if (missed !== undefined) {
    const stranded = run.visits.filter(
      (other) => other.key === key && other.at < missed.end && getLatency(other) > timeout,
    );
    const isStarter = stranded.length === 1 && missed.visit === visit;
    const who = isStarter ? "the request that started it" : pluralize(stranded.length, "waiting request");
    const caption = `${describe(missed)}, but your code didn't respond to ${who}.`;
    const scene = isStarter
      ? buildRequestScene(run, visit, caption)
      : buildPileUpScene(run, { key, at: missed.end }, "wait", `**${caption}**`);
    return { message, cause: caption, scene };
  }
  const earlier = own.findLast(({ end }) => end <= at);
  if (earlier === undefined && run.queries.some((query) => query.at <= at && query.end > at)) {
    const cause = `Your code made ${key} wait behind the queries for other pages. Different keys can load at the same time.`;
    return { message, cause, scene: buildRequestScene(run, visit, `The client leaves before ${key} is loaded.`) };
  }
  return {
    message,
    cause:
      earlier === undefined
        ? `${key} wasn't cached, and your code didn't start a query for it.`
        : `${describe(earlier)}, but your code still treats it as running. The miss at ${formatSeconds(at)} didn't start a new one.`,
    scene: buildPileUpScene(run, visit, "wait", "**Requests are waiting for a query that isn't running.**"),
  };
}

/** Checks that each page has one query at a time, and that each request gets one correct response in time. */
export function checkCache(run: CacheRun): Failure | undefined {
  let failure = checkQueries(run);
  for (const visit of run.visits)
    failure ??= getLatency(visit) > timeout ? explainTimeout(run, visit) : checkResponse(run, visit);
  return failure;
}
