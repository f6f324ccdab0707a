/** What the search dialog shows for each emergency. A result may be for another outage, so it has no instructions. */
import { isHandbookText, listAnswerPages, typeset } from "@fieldbook/content";
import type { AnswerPage } from "@fieldbook/content";
import { splitSentences } from "@fieldbook/content/anchors";
import type { EmergencyPreview } from "../../features/search/site-search.ts";
import type { SiteBook } from "../data/site-book.ts";

/** Who each page is for, by slug. Most emergencies aren't listed, because they open by saying so. */
export const declaredAudiences: Readonly<Record<string, string>> = {
  "a-cloud-access-key-leaked-what-do-i-do-now": "Use this when a cloud access key may be in someone else’s hands.",
  "a-process-or-pod-keeps-running-out-of-memory-and-getting-oom-killed-what-do-i-do":
    "Use this when a process or pod runs out of memory, or is killed with exit code 137.",
  "a-provider-or-dependency-is-down": "Use this when a service that you depend on, but don’t run, is failing or slow.",
  "a-release-is-failing-do-we-roll-back-or-fix-forward": "Use this when something broke during or soon after a deploy.",
  "a-tls-certificate-expired-what-do-i-do-now":
    "Use this when clients reject a TLS certificate because it has expired.",
  "a-zone-or-region-is-down": "Use this when an availability zone or a whole region is failing.",
  "dns-lookups-are-failing": "Use this when hostnames don’t resolve, for your servers or for your customers.",
  "kafka-consumer-lag-or-a-queue-backlog-is-growing-what-do-i-do-now":
    "Use this when messages or jobs arrive faster than they’re processed, or aren’t processed at all.",
  "pods-won-t-start-or-nodes-aren-t-ready":
    "Use this when Kubernetes pods are stuck, crashing, or evicted, or nodes aren’t ready.",
  "recovering-from-permanent-quorum-loss":
    "Use this when you run etcd yourself, and a majority of its members can’t be reached.",
  "the-aws-or-cloud-bill-jumped-what-can-we-safely-cut": "Use this when your cloud costs have risen unexpectedly.",
  "the-cause-is-fixed-but-we-re-still-down-what-now":
    "Use this when an outage’s trigger is gone, but your servers are still overloaded.",
  "the-database-has-too-many-connections-what-do-i-do-now":
    "Use this when PostgreSQL rejects new connections because it has too many.",
  "the-database-is-slow-or-at-100-cpu-what-do-i-do-now": "Use this when the database is up, but its queries are slow.",
  "the-database-s-disk-is-full-what-do-i-do-now": "Use this when a PostgreSQL server’s disk is full, or nearly full.",
  "the-primary-database-is-down-should-i-fail-over":
    "Use this when the primary database can’t be reached, and you have a standby.",
  "we-re-under-a-ddos-attack-what-do-we-do-now": "Use this when unwanted traffic is overwhelming your site.",
  // Its opening, "Use this when many customers are affected," would fit any outage.
  "when-logins-fail-or-devices-can-t-reconnect":
    "Use this when many customers’ devices can’t log in, or can’t reconnect.",
  "why-am-i-getting-database-deadlocks-and-how-do-i-fix-them":
    "Use this when the database aborts transactions with a deadlock error.",
  "why-are-we-running-out-of-ephemeral-ports-with-sockets-stuck-in-time-wait":
    "Use this when a client or proxy can’t open new connections, and has many sockets in TIME_WAIT.",
  "why-do-we-get-occasional-502s-and-what-should-the-keep-alive-idle-timeout-be":
    "Use this when a few requests fail at the load balancer, although the application is healthy.",
  "why-do-writes-fail-as-read-only-after-a-database-failover":
    "Use this when reads still work after a failover, but the database rejects writes.",
  "why-was-a-message-or-job-processed-twice":
    "Use this when a message, job, email, or charge is processed more than once.",
};

/** Returns a paragraph's first sentence, if it says who the page is for. */
function readAudience(paragraph: string): string | undefined {
  if (!/^Use this (?:when|for) /.test(paragraph)) return undefined;
  const { start, end } = splitSentences(paragraph)[0]!;
  return typeset(paragraph.slice(start, end));
}

function findAudience({ id, chapter, body }: AnswerPage): string | undefined {
  const paragraphs = body.filter(({ kind }) => kind === "paragraph");
  // A note that an edition added can come before the opening.
  const opening = paragraphs.find(({ override }) => override?.action !== "add") ?? paragraphs[0];
  const written = readAudience(opening?.text ?? "");
  const handbookBlocks = body.filter((block) => isHandbookText(block, chapter));
  // Our sentence describes our steps, so it isn't shown for a company's own.
  if (handbookBlocks.length === 0) return written;
  const declared = declaredAudiences[id.slice("answers/".length)];
  return opening !== undefined && handbookBlocks.includes(opening) ? (declared ?? written) : (written ?? declared);
}

/** Returns each emergency's preview, by its page's URL. */
export const buildEmergencyPreviews = (book: SiteBook): Readonly<Record<string, EmergencyPreview>> =>
  Object.fromEntries(
    listAnswerPages(book)
      .filter(({ topic }) => topic.isEmergency)
      .map((page) => [page.url, { title: typeset(page.heading.text), audience: findAudience(page) }]),
  );
