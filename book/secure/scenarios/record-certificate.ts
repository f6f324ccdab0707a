import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** Times are in days, from the start of the break. */
interface Device {
  readonly device: number;
  readonly issuedAt: number;
  readonly expiresAt: number;
  readonly isLockedOut: boolean;
}

const drawnDevices = 8;

export function recordCertificate(
  record: Recorder,
  { device, issuedAt, expiresAt, isLockedOut }: Device,
  daysOff: number,
): void {
  const timeline = createTimeline(record);
  if (device === 0) timeline.mark("off", 0, daysOff);
  if (isLockedOut) timeline.mark("locked-out", daysOff);
  if (device >= drawnDevices) return;
  const lane = `device-${device}`;
  const hasExpired = expiresAt < daysOff;
  timeline.bar(lane, [issuedAt, Math.min(expiresAt, daysOff)], "valid certificate|valid");
  if (hasExpired) {
    timeline.bar(lane, [expiresAt, daysOff], "expired", "bad");
    timeline.mark("expiry", expiresAt);
  }
  const outcome = isLockedOut ? "locked out" : hasExpired ? "uses factory identity|factory ID" : "reconnects";
  timeline.moment(lane, daysOff, outcome, isLockedOut ? "bad" : "ok");
  timeline.mark("on", daysOff);
}
