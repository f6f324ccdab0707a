/**
 * The text that built-in violations are hashed with, where it differs from the text that's shown.
 *
 * A saved run holds a trace hash, and that covers its violation. The reader can't convert a hash, so every run hashes
 * this text instead, whichever release saved it. Don't change an entry. A new violation has a code, and needs none.
 */
import type { FormerWording } from "../properties/former-wording.ts";
import type { Property } from "../system/system.ts";

/** Adds the original text of a node's `view` and `describe`, which protocol deviations quote. */
export const withFormerLabels = (property: Property<unknown>, labels: FormerWording): Property<unknown> =>
  "watch" in property ? { ...property, formerWording: [...(property.formerWording ?? []), ...labels] } : property;

export const deviationWording: FormerWording = [
  [
    "{node} sends {dest} “{a}” with {path} = {x} instead of {y}.",
    "{node} tells {dest} “{a}” with {path} = {x}; by the protocol it is {y}.",
  ],
  ["{node} sends {dest} “{a}” instead of “{b}”.", "{node} tells {dest} “{a}”; the protocol says “{b}”."],
  ["{node} sends {dest} “{a}” when it shouldn't.", "{node} tells {dest} “{a}”; the protocol does not."],
  ["{node} fails to send {dest} “{a}”.", "{node} does not tell {dest} “{a}”; the protocol does."],
  ["{node} becomes “{a}” instead of “{b}”.", "{node} becomes “{a}”; the protocol says “{b}”."],
  ["{node} has {path} = {x} instead of {y}.", "{node} has {path} = {x}; by the protocol it is {y}."],
  [
    "{node} doesn't set the “{timer}” timer to {delay}.",
    "{node} does not wait {delay} for “{timer}” as the protocol says.",
  ],
  ["{node} doesn't {effect} as the protocol requires.", "{node} does not {effect} as the protocol says."],
  [
    "{node} lost `{field}` in a crash, but it must be durable.",
    "{node} has forgotten `{field}` in a crash; the protocol keeps it.",
  ],
];

/** The errors that the engine throws from inside a handler. */
export const handlerErrorWording: FormerWording = [
  [
    '{at}: timer "{name}" has no handler in `timers` (defined: {known})',
    '{at}: it started the timer "{name}", which it does not define; its `timers` are {known}',
  ],
  [
    '{at}: continuation "{name}" has no handler in `disk`',
    '{at}: it asked its disk with "{name}", which its `disk` does not define',
  ],
  [
    '{at}: continuation "{name}" has no handler in `replies`',
    '{at}: it called with "{name}", which its replies do not define',
  ],
  [
    '{at}: command "{name}" has no handler in `operator` (defined: {known})',
    '{at}: it knows no operator\'s command "{name}"; it knows {known}',
  ],
  [
    '{at}: message type "{name}" has no handler in `on` (defined: {known})',
    '{at}: it was sent "{name}", which its `on` does not define; it defines {known}',
  ],
  [
    "{at}: an error reply needs a Maelstrom `code`, such as 11 (temporarily unavailable) or 22 (precondition failed)",
    '{at}: an error needs a `code` as Maelstrom has them: 11 for "not now", 22 for "the state is another"',
  ],
  [
    '{at}: can\'t write record {index} of "{file}", because its length is {length}',
    '{at}: record {index} of "{file}" does not follow its {length}',
  ],
  [
    '{node} sent "{type}" to "{dest}", which doesn\'t exist.',
    '{node} sent "{type}" to "{dest}", which does not exist.',
  ],
];

export const updatePropagationWording: FormerWording = [
  ["{a} went from {b} to {c}.", "{a} had {b} and has {c}."],
  ["{a} has {b}, but its predecessor {c} has {d}.", "{a} has {b}, {c} before it {d}."],
];

export const transfersWording: FormerWording = [
  [
    "{a} had a balance of {b} and applied a transfer of {c} (count: {d}).",
    "{a} held {b}; a transfer of {c} was carried out {d} times.",
  ],
];

export const keySpreadWording: FormerWording = [
  ["In {a}'s ring ({b}), all {c} keys map to {d}.", "On {a}'s ring of {b} all of {c} keys belong to {d}."],
];

export const ringChangesWording: FormerWording = [
  [
    "The operator {a} {b}, but every node has lost that change.",
    "The operator has {a} {b}, and no node knows of it any more.",
  ],
];

export const antiEntropyRateWording: FormerWording = [
  [
    "{a} ran anti-entropy {b} times in {c} ms, which should take at least {d} ms.",
    "{a} has compared {b} times in {c} ms; that should take at least {d} ms.",
  ],
];

export const causalOrderWording: FormerWording = [
  [
    "effect-before-cause",
    "{effect} is stamped {time} #{count}, and {cause}, which happened before it, {causeTime} #{causeCount}.",
  ],
];

export const largestClockWording: FormerWording = [
  ["wrong-time", "{event} has l {l}; the largest clock reading that it can know of is {largest}."],
];

export const clockCounterWording: FormerWording = [
  ["wrong-count", "{event} has c {c} where {expected} is due at l {l}."],
];

export const clockBoundsWording: FormerWording = [
  ["behind-clock", "{node} tells {client} that it is {time}; its clock shows {clock}."],
  ["ahead-of-clocks", "{node} tells {client} that it is {time}; no clock has shown more than {clock}."],
];

export const mutualExclusionWording: FormerWording = [
  ["{a} and {b} are both in the critical section.", "{a} and {b} are both in the section."],
];

export const grantOrderWording: FormerWording = [
  [
    "{a} entered with timestamp {b} after {c} entered with {d}.",
    "{a} entered on a request of time {b} after {c} on one of time {d}.",
  ],
];

export const oneHolderWording: FormerWording = [
  ["n1 granted token {a} to {b} while {c} still held the lease.", "n1 lent token {a} to {b} while it was still {c}'s."],
  [
    "{a} is still working with token {b}, but n1 thinks the lock is free.",
    "{a} works under token {b}, and n1 takes the lock for free.",
  ],
];

export const leaseExpiryWording: FormerWording = [
  [
    "{a} relies on token {b} until {c}, but the lease expires at {d}.",
    "{a} counts on token {b} until {c}; n1 has lent it until {d}.",
  ],
];

export const tokenOrderWording: FormerWording = [
  ["{a}'s token went backward from {b} to {c}.", "{a} knew token {b} and is back at {c}."],
];

export const committedRecordsWording: FormerWording = [
  [
    "duplicate-record",
    "{node} committed {record} at offset {offset} of partition {partition}, which is there already.",
  ],
  [
    "record-out-of-order",
    "{node} committed {record} at offset {offset} of partition {partition}, which comes after {previous}.",
  ],
  ["watermark-fell", "{node} had {previous} records of partition {partition} committed, and now has {watermark}."],
  [
    "committed-record-changed",
    "{node} has {record} at offset {offset} of partition {partition}, where {committed} was committed.",
  ],
];

export const offsetCommitsWording: FormerWording = [
  ["progress-lost", "{node} has forgotten what it processed."],
  [
    "processed-record-changed",
    "{node} processed {value} at offset {offset} of partition {partition}, where {earlier} was processed before.",
  ],
  ["offset-fell", "The offset of partition {partition} went back from {previous} to {offset}."],
  [
    "stale-generation",
    "{member} committed offset {offset} of partition {partition} for generation {generation}; the group is in {current}.",
  ],
  ["record-skipped", "{member} committed past {location}, which nobody has processed."],
];

export const silenceWording: FormerWording = [
  ["{a} marks {b} as {c} after {d} of silence.", "The view of {a} of {b}: {c} after {d} of silence."],
];

export const reportedSuspectsWording: FormerWording = [
  ["{a} suspects {b} but didn't report it.", "{a} suspects {b} and did not name it."],
  ["{a} reported {b} as a suspect but trusts it.", "{a} named {b} and trusts it."],
];

export const backupFirstWording: FormerWording = [
  [
    "{a} has applied {b} operations in {c}, but its backup has {d}.",
    "{a} has carried out {b} operations in {c}; its backup has {d}.",
  ],
];

export const storedValueWording: FormerWording = [
  [
    "{a} responds to {b} with {c}, which is stored by {d} out of {e} nodes.",
    "{a} answers {b} with {c}, which {d} of {e} holds.",
  ],
];

export const electionSafetyWording: FormerWording = [
  ["two-leaders", "{other} and {node} are both leader in term {term}."],
];

export const leaderAppendOnlyWording: FormerWording = [
  ["{a} is the leader in term {b}, but its log shrank to {c}.", "{a} leads term {b} and its log went back to {c}."],
];

export const leaderCompletenessWording: FormerWording = [
  [
    "{a} is the leader in term {b} but is missing {c}, which was committed at index {d}.",
    "{a} leads term {b} and lacks {c}, which was committed as entry {d}.",
  ],
];

export const listOrderWording: FormerWording = [
  ["{a} has {b} before {c}, but {d} has the opposite order.", "{a} has {b} before {c}, {d} the other way round."],
];

export const leftNeighborWording: FormerWording = [
  ["{a} has {b}, but not after its left neighbor {c}.", "{a} has {b}, but not behind its left neighbour {c}."],
];

export const atomicCommitWording: FormerWording = [
  [
    "partial-commit",
    "The transaction from {start} is committed on key {committedKey} and rolled back on key {rolledBackKey}.",
  ],
];

export const atMostOnceWording: FormerWording = [
  ["abort-after-commit", "{value} is committed, and its client is told that it is not."],
  ["unrequested-write", "{value} is committed on key {key}, which nobody asked for."],
  ["commit-after-abort", "{value} is committed on key {key}, and its client was told that it is not."],
  [
    "applied-twice",
    "{value} is committed on key {key}; its transaction was carried out from {firstStart} and from {start}.",
  ],
];

export const suspicionTimeoutWording: FormerWording = [
  ["removed-too-early", "{node} has {member} for faulty {delay} after the first suspicion of it."],
];

export const crashDetectionWording: FormerWording = [
  ["crash-missed", "{node} believes that {member} is alive, which was down while it was probed."],
];

export const probeCoverageWording: FormerWording = [
  ["{a} hasn't probed {b} for {c} periods.", "{a} has not probed {b} for {c} periods."],
];

export const reportedMembersWording: FormerWording = [
  ["{node} considers {status} but listed it.", "{node} believes {status} and named it."],
  ["{node} considers {status} but didn't list it.", "{node} believes {status} and did not name it."],
];

export const atomicityWording: FormerWording = [
  ["split-outcome", "Transaction {transaction}: {firstOutcome} at {firstNode}, {outcome} at {node}."],
  ["commit-without-decision", "{node} committed {transaction}, and the coordinator has no commit of it in its log."],
];

export const unanimousVoteWording: FormerWording = [
  [
    "{node} commits {transaction}, but {voters} voted yes.",
    "{node} commits {transaction}, for which {voters} has voted yes.",
  ],
];

export const solvencyWording: FormerWording = [["overdrawn", "The account of {node} stands at {balance}."]];

export const deliveryOrderWording: FormerWording = [
  [
    "delivered-too-early",
    "{node} delivered {message} before {missing}, which {sender} had delivered before it sent {message}.",
  ],
];

export const sagaWording: FormerWording = [
  ["partial-saga", "Saga {saga} is {result}: {effects}."],
  ["seat-count", "{node} has {seats} seats; {left} are left and {booked} are booked."],
  ["falsely-sold-out", "Saga {saga} is sold out, although each service had the {seats} seats that it asked for."],
];

export const suspicionsEndWording: FormerWording = [
  ["endless-suspicion", "{node} has suspected {member} for {periods} periods."],
];

export const chainLabels: FormerWording = [["“{a} in flight”", "“{a} under way”"]];

export const snapshotLabels: FormerWording = [
  ["“{a}, recording”", "“{a}, records”"],
  ["“{a} in transit{b}”", "“{a} under way{b}”"],
];

export const mutualExclusionLabels: FormerWording = [
  ["“in critical section, {a}”", "“in the section, {a}”"],
  ["“waiting since {a}”", "“asks since {a}”"],
];

export const multiPaxosLabels: FormerWording = [
  ["“starting”", "“begins”"],
  ["“following ballot {a} executed”", "“follows ballot {a} performed”"],
  ["“leading ballot {a} executed”", "“leads ballot {a} performed”"],
  ["“preparing ballot {a} executed”", "“prepares ballot {a} performed”"],
];

export const partitionedLogLabels: FormerWording = [["“truncate to {a}”", "“cut to {a}”"]];

export const raftLabels: FormerWording = [
  ["“RequestVote (term {a})”", "“vote for me in term {a}?”"],
  ["“vote (term {a})”", "“yes, term {a}”"],
  ["“no vote (term {a})”", "“no, term {a}”"],
  ["“rejected (term {a}), matches up to {b}”", "“refuses: is in term {a}, agrees up to {b}”"],
];

export const sagaLabels: FormerWording = [["“{a} in progress, {b} total”", "“{a} under way, {b} in all”"]];

export const quiescenceWording: FormerWording = [
  [
    "{a} has acknowledged everything that {b} has, but {c} has resent it {d} times since.",
    "{a} has acknowledged all that {b} has, and {c} has told it the same {d} times since.",
  ],
];

export const paymentWording: FormerWording = [
  [
    "torn-write",
    "The service lost power between two writes. Clients have paid {paid}, and {balance} is on the account.",
  ],
  ["wrong-balance", "Clients have paid {paid}, and {balance} is on the account."],
  ["receipt-changed", "{client} gets receipt {receipt} for a payment that had receipt {original}."],
  ["receipt-reused", "{client} gets receipt {receipt}, which another payment has."],
];
