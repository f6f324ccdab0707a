/** Timeouts, rate limiting, and nginx's "client closed request" are how overload shows up among the 4xx codes. */
const failed =
  /^(?:5\d\d|5xx|408|429|499|0+)$|error|fail|time-?d?_?out|deadline|unavailable|exhausted|internal|aborted|cancel|^unknown$/i;

/** The service also did its job if it rejected a bad request. */
const succeeded =
  /^(?:[1-4](?:\d\d|xx)|ok|true|success(?:ful)?|succeeded|pass(?:ed)?|redirection|client_?error|not_?found|invalid_?argument|already_?exists|permission_?denied|unauthenticated|failed_?precondition)$/i;

/** Whether an HTTP status, gRPC code, or outcome means that the service failed. Undefined if it's not recognized. */
export function isFailureStatus(status: string): boolean | undefined {
  if (/^\d+$/.test(status) && failed.test(status)) return true;
  return succeeded.test(status) ? false : failed.test(status) ? true : undefined;
}
