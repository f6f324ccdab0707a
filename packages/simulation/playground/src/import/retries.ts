/** Distinguishes a client's attempts at one request from separate requests. */
import { groupBy } from "@fieldbook/kernel";
import type { Span } from "./spans.ts";

/** One of a client's calls. Times are in µs. */
interface Call {
  readonly service: string;
  readonly operation: string;
  readonly offset: number;
  readonly duration: number;
  /** Empty if the callee didn't trace it. */
  readonly spans: readonly Span[];
}

interface Client<Attempt extends Call = Call> {
  readonly route: string;
  readonly calls: readonly Attempt[];
}

/** Successful calls only count as retries if at least this fraction of similar traces have just one. */
const minSingleCallRatio = 0.75;

const hasFailed = ({ spans }: Call): boolean => spans[0]?.isError === true;

export const formatOperation = ({ service, operation }: Call): string => `${service} ${operation}`;

/** Returns the last successful call, or the last call if they all failed. */
export const chooseAttempt = <Attempt extends Call>({ calls }: Client<Attempt>): Attempt | undefined =>
  calls.findLast((call) => !hasFailed(call)) ?? calls.at(-1);

/** An attempt that was never routed is only named for its method, such as "GET" for "GET /cart". */
function isSameRequest(attempt: Call, request: Call): boolean {
  if (attempt.service !== request.service) return false;
  const isUnrouted = hasFailed(attempt) || attempt.spans.length === 0;
  const method = attempt.operation.replace(/^HTTP /, "");
  return attempt.operation === request.operation || (isUnrouted && method === request.operation.split(" ")[0]);
}

/** Creates a function that reports whether all of a client's calls are attempts at one request. */
export function createRetryDetector(clients: readonly Client[]): (client: Client) => boolean {
  const getKey = (client: Client): string => `${client.route} ${formatOperation(chooseAttempt(client)!)}`;
  const usuallySingle = new Set(
    [
      ...groupBy(
        clients.filter(({ calls }) => calls.length > 0),
        getKey,
      ),
    ]
      .filter(
        ([, group]) => group.filter(({ calls }) => calls.length === 1).length >= minSingleCallRatio * group.length,
      )
      .map(([key]) => key),
  );
  return (client) => {
    const { calls } = client;
    const request = chooseAttempt(client)!;
    if (!calls.every((call) => isSameRequest(call, request))) return false;
    const isSequential = calls
      .slice(1)
      .every(({ offset }, index) => offset >= calls[index]!.offset + calls[index]!.duration);
    if (isSequential && calls.slice(0, -1).every(hasFailed)) return true;
    // An attempt that times out at the client can still succeed on the server, even after its retry has started.
    // A call that starts in the first half of another is more likely to be a parallel one.
    const isStaggeredPair = calls.length === 2 && calls[1]!.offset - calls[0]!.offset >= calls[0]!.duration / 2;
    return usuallySingle.has(getKey(client)) && (isSequential || isStaggeredPair);
  };
}
