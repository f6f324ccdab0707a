/** Delivery functions that also accept their options' released names. */
import { choosePeriod as chooseCurrent } from "../delivery/choose-records.ts";
import type { PeriodBounds } from "../delivery/choose-records.ts";
import { measure as measureCurrent } from "../delivery/measure.ts";
import type { Measured, Period, Service } from "../delivery/measure.ts";
import type { Warning } from "../delivery/warning.ts";
import { collectWarnings } from "../delivery/warnings.ts";
import type { Origin } from "../delivery/warnings.ts";

interface ReleasedBounds extends Omit<PeriodBounds, "requested"> {
  /** @deprecated Use `requested`. */
  readonly asked: PeriodBounds["requested"];
}

interface ReleasedService extends Omit<Service, "belongsToService"> {
  /** @deprecated Use `belongsToService`. */
  readonly isAbout: Service["belongsToService"];
}

interface ReleasedOrigin extends Omit<Origin, "unmatched" | "hasResults"> {
  readonly unplaced: number;
  readonly saysResult: boolean;
}

const toService = (service: Service | ReleasedService): Service =>
  "isAbout" in service ? { ...service, belongsToService: service.isAbout } : service;

/** Chooses the period to measure. */
export const choosePeriod = (bounds: PeriodBounds | ReleasedBounds): Period =>
  chooseCurrent("asked" in bounds ? { ...bounds, requested: bounds.asked } : bounds);

/** Computes a service's delivery metrics for a period and its parts. */
export const measure = (
  service: Service | ReleasedService,
  period: Period,
  parts: readonly Period[],
  within: number,
): Measured => measureCurrent(toService(service), period, parts, within);

/** @deprecated Use `collectWarnings`. */
export const cautionsOf = (
  service: Service | ReleasedService,
  measured: Measured,
  origin: ReleasedOrigin,
): readonly Warning[] =>
  collectWarnings(toService(service), measured, {
    ...origin,
    unmatched: origin.unplaced,
    hasResults: origin.saysResult,
  });
