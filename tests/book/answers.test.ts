import { listAnswerPages, listAnswers } from "@fieldbook/content";
import { expect, it } from "vitest";
import retired from "../../book/retired-pages.json" with { type: "json" };
import { commonEmergencies, rareEmergencies } from "../../packages/site/src/build/data/emergency-order.ts";
import { chapters } from "../../tools/book/snippets.ts";

it("every production tab has its emergencies before its other answers", () => {
  const late = chapters.flatMap((chapter) =>
    listAnswers(chapter)
      .filter(({ isEmergency }, index, answers) => isEmergency && answers[index - 1]?.isEmergency === false)
      .map(({ heading }) => `${chapter.id}#${heading.id}`),
  );
  expect(late).toEqual([]);
});

it("every answer starts with its default", () => {
  const answers = chapters.flatMap((chapter) => listAnswers(chapter));
  expect(answers).not.toEqual([]);
  expect(answers.filter(({ body }) => body[0]?.kind !== "paragraph").map(({ heading }) => heading.id)).toEqual([]);
});

it("every row of a retired table leads to a section", () => {
  const ids = new Set(
    chapters.flatMap(({ id: page, blocks, formerIds }) =>
      [...blocks.map(({ id }) => id), ...formerIds.keys()].map((id) => `${page}#${id}`),
    ),
  );
  expect(
    Object.values(retired)
      .flatMap(({ rows }) => Object.keys(rows))
      .filter((id) => !ids.has(id)),
  ).toEqual([]);
});

const answerPages = listAnswerPages({ parts: [{ chapters }] });

it("every emergency has one place in the list", () => {
  const slugs = answerPages.filter(({ topic }) => topic.isEmergency).map(({ heading }) => heading.id);
  expect([...commonEmergencies, ...rareEmergencies].toSorted()).toEqual(slugs.toSorted());
});

// The exports and `fieldbook docs answers` list emergencies from the chapters' front matter.
it("every question with an emergency's topic is one of its chapter's emergencies", () => {
  const questions = answerPages.filter(({ topic, heading }) => topic.isEmergency && heading.text.endsWith("?"));
  const unlisted = questions.filter(({ chapter, heading }) => chapter.emergencies?.includes(heading.id) !== true);
  expect(unlisted.map(({ id }) => id)).toEqual([]);
});

const listTexts = (page: string, question: string): readonly string[] =>
  answerPages
    .find(({ chapter, heading }) => chapter.id === page && heading.text.includes(question))!
    .body.map(({ text }) => text);

/** Matches text that has all these phrases, in this order. */
const inOrder = (...phrases: readonly string[]): RegExp => new RegExp(phrases.join(".*"), "su");

// Search shows only an answer's first paragraph, so its safeguards have to come before the steps that need them.
it.each([
  [
    "secure/people-and-agents",
    "Ransomware",
    ["safe administrator login", "keys, and roles", "suspend autoscaling and automatic repair", "isolate"],
  ],
  [
    "secure/how-a-breach-spreads",
    "hacked",
    ["clean administrator login", "suspend autoscaling", "If data is leaving", "Otherwise"],
  ],
  ["robust/regions-and-recovery", "We deleted", ["ROLLBACK", "TRUNCATE and DROP", "committed"]],
  ["robust/rate-limiting", "DDoS", ["Don't change name servers with DNSSEC on"]],
  ["operate/ducks-in-a-row", "disk is full", ["starting with any synchronous standbys", "commits hang"]],
])("the first paragraph of %s's answer on %s is safe to follow by itself", (page, question, phrases) => {
  expect(listTexts(page, question)[0]).toMatch(inOrder(...phrases));
});

it.each([
  [
    "robust/rate-limiting",
    "DDoS",
    ["Copy every record", "disable DNSSEC", "only then switch", "Close the direct route"],
  ],
  [
    "operate/ducks-in-a-row",
    "disk is full",
    ["Grow the full volumes", "findmnt", "Move the WAL", "systemctl stop", "Start PostgreSQL"],
  ],
  ["operate/ducks-in-a-row", "disk is full", ["Find what filled", "Restart a stalled slot", "Drop an abandoned slot"]],
  [
    "secure/people-and-agents",
    "Ransomware",
    [
      "Restore nothing until",
      "login works",
      "Block",
      "Suspend",
      "Isolate",
      "Pause backup",
      "Evict",
      "Restore only when",
    ],
  ],
  [
    "secure/how-a-breach-spreads",
    "hacked",
    ["Keep a way in", "Suspend", "Save the evidence", "Revoke exposed", "Isolate every", "machine.s cloud role"],
  ],
  [
    "secure/how-a-breach-spreads",
    "hacked",
    ["new account", "flaw fixed", "replace the images", "Restore only data", "Rotate", "Test that", "Reconnect"],
  ],
  ["secure/people-and-agents", "phished", ["Suspend", "Export", "Record", "Remove", "Restore access"]],
  [
    "secure/identity-certificates-zero-trust",
    "key was stolen",
    ["Block renewal", "List the service", "Move every", "Deny the listed", "accept the new", "Sign with", "Retire"],
  ],
  [
    "secure/supply-chain-firmware-updates",
    "Bad firmware",
    [
      ["watchdogs", "lab devices", "Release"],
      ["tampered with", "lab devices", "Release", "Raise the security"],
      ["update key", "lab devices", "Publish", "Release"],
      ["secure boot key", "lab devices", "Release", "spare verifies", "in the lab", "Revoke"],
    ].flat(),
  ],
  [
    "robust/regions-and-recovery",
    "We deleted",
    ["Stop whatever", "Pause", "Snapshot", "Restore a separate", "Remove erased", "triggers", "Copy the lost rows"],
  ],
  [
    "physics/transactions-and-sagas",
    "in-doubt",
    ["Test your search", "Roll back", "Shut the coordinator", "branches again", "Decide", "Write down", "Resolve"],
  ],
  // The reader takes a table's first matching row, so every reason to distrust the evidence has to precede a rollback.
  ["physics/transactions-and-sagas", "in-doubt", ["restored from a backup", "Failed the test", "has restarted since"]],
  ["physics/transactions-and-sagas", "in-doubt", ["Any one committed", "can.t reach one", "None of those"]],
  ["secure/how-a-breach-spreads", "hacked", ["trust and bucket policies", "repeat steps", "List every key"]],
  [
    "secure/how-a-breach-spreads",
    "access key leaked",
    [
      "sessions now",
      "cut off whatever issued it",
      "revoke them again",
      "AWSReservedSSO_",
      "follow all",
      "Deactivate it",
    ],
  ],
  [
    "robust/metastable-failure",
    "still down",
    ["purge a durable queue", "Shed load", "a few servers at a time", "Bring the load back", "retries last", "expire"],
  ],
  ["robust/metastable-failure", "still down", ["limit the queue", "a few servers at a time", "Keep the shorter queue"]],
  ["secure/people-and-agents", "Ransomware", ["Isolate", "both directions", "outbound rule", "open connections"]],
  [
    "secure/how-a-breach-spreads",
    "hacked",
    ["Disable what the intruder added", "intruder could reach", "outbound rule", "saving a copy of each one first"],
  ],
  [
    "robust/regions-and-recovery",
    "We deleted",
    ["don.t query the table", "Advance any sequence", "Restore a separate"],
  ],
  [
    "robust/regions-and-recovery",
    "restored server",
    ["cron.max_running_jobs and max_logical_replication_workers at 0", "switch to production.s groups"],
  ],
  ["physics/consensus", "Replacing an etcd member", ["--config-file", "unstarted", "member promote"]],
  ["robust/rate-limiting", "DDoS", ["Undo", "that provider.s DS record", "Never restore the old record"]],
  [
    "operate/progressive-delivery",
    "release is failing",
    ["kubectl rollout pause deployment/web", "Check whether", "kubectl rollout undo", "fix first", "rollout resume"],
  ],
])("the steps of %s's answer on %s don't cause a second outage", (page, question, phrases) => {
  expect(listTexts(page, question).slice(1).join("\n")).toMatch(inOrder(...phrases));
});

it("steps that we haven't run say so above the first one, and fully tested steps don't", () => {
  const admission =
    /^Basis:.*haven.t (?:run|used) (?:th(?:is|em|e(?:se)? steps)|the (?:checklists|fixes|rest|other steps))/u;
  const notice = /^We haven.t run these steps/u;
  const pages = answerPages.flatMap(({ heading, body }) => {
    const start = body.findIndex(
      (block) => block.kind === "list" && block.content.type === "list" && block.content.ordered === true,
    );
    const basis = body.find(({ text }) => text.startsWith("Basis:"));
    const hasTest = basis?.kind === "paragraph" && basis.content.data?.runbook?.test !== undefined;
    const isUnrun = admission.test(basis?.text ?? "");
    const isTested = hasTest && !isUnrun;
    const hasNotice = body.slice(0, start).some(({ text }) => notice.test(text));
    return start < 0 ? [] : { id: heading.id, isTested, isUnrun, hasNotice };
  });
  expect(pages.filter(({ isUnrun }) => isUnrun)).not.toEqual([]);
  expect(pages.filter(({ isTested, isUnrun, hasNotice }) => (hasNotice ? isTested : isUnrun))).toEqual([]);
});

it("the data loss runbook says what we haven't run, and skips to the step after the repair", () => {
  const { body } = answerPages.find(({ heading }) => heading.text.startsWith("We deleted"))!;
  const text = body.map((block) => block.text).join("\n");
  expect(text).toMatch(inOrder("We haven.t run these steps", "Advance any sequence"));
  const steps = body.flatMap((block) =>
    block.kind === "list" && block.content.type === "list" && block.content.ordered ? block.content.children : [],
  );
  const target = Number(/skip to step (\d+)/u.exec(text)![1]);
  expect(JSON.stringify(steps[target - 1])).toContain("Refresh caches");
});

// We can't keep checking someone else's page. One that we linked to left an isolated machine's outbound traffic open.
it("no security emergency sends the reader to another site for its steps", () => {
  const blocks = answerPages.filter(({ topic }) => topic.id === "security-and-cost").flatMap(({ body }) => body);
  expect(blocks).not.toEqual([]);
  const linked = blocks.filter((block) => JSON.stringify(block).includes('"url":"http'));
  expect(linked.map(({ text }) => text).filter((text) => !text.startsWith("Basis:"))).toEqual([]);
});

// Pasting an error leads to the answer that lists it, and choosing a key type doesn't get inserts working again.
it("the answer on choosing a primary key doesn't list an outage's error", () => {
  const answer = answerPages.find(({ heading }) => heading.text.includes("be a UUID"));
  expect(answer?.errors).toEqual([]);
});
