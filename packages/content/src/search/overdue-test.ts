const millisecondsPerDay = 86_400_000;

/**
 * Adds how overdue a test is to its status, which ends with the due date. Call it when the status is read, because
 * the build may be old.
 *
 * @param due YYYY-MM-DD, in UTC
 */
export function addOverdueNote(status: string, due: string | undefined): string {
  const days = due === undefined ? 0 : Math.floor((Date.now() - Date.parse(due)) / millisecondsPerDay);
  return days >= 1 ? status.replace(/\.$/, ` (overdue by ${days} ${days === 1 ? "day" : "days"}).`) : status;
}
