import { suggestNames } from "@fieldbook/content";
import { declarationFile } from "@fieldbook/assess";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Actor } from "../accounts/actor.ts";
import type { Store } from "../data/store.ts";
import { SettingsError } from "../settings.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { validateReview } from "./validate-review.ts";
import { readPublishedChecklist } from "./published-checklist.ts";
import { ServiceDirectory } from "./service-directory.ts";
import type { ServicesSnapshot } from "./service-directory.ts";
import { exportRecords, listServiceReviews, readReviewsVersion, signServiceReview } from "./service-reviews.ts";
import type { NewServiceReview, ServiceReview } from "./service-reviews.ts";

/** The organization's services. */
export interface Services {
  /** Returns their current status. */
  read(): Promise<ServicesSnapshot>;
  /** @throws ThreadError if the review is invalid. */
  sign(actor: Actor, review: NewServiceReview, key?: string): Promise<ServiceReview>;
  /** Lists reviews in signing order, optionally for one service. */
  reviews(service?: string): Promise<readonly ServiceReview[]>;
  /** Exports all signed reviews as a records file. */
  exportRecords(): Promise<string>;
  /** Chapter IDs, keyed by claim ID. */
  readonly chapterByClaim: ReadonlyMap<string, string>;
}

/** @throws ThreadError if the service isn't in `fieldbook.yaml`. */
export function findService({ services }: ServicesSnapshot, name: string): ServicesSnapshot["services"][number] {
  const match = services.find(({ service }) => service.toLowerCase() === name.toLowerCase());
  if (match !== undefined) return match;
  const names = services.map(({ service }) => service);
  throw new ThreadError("not-found", `Unknown service "${name}". ${suggestNames(name.slice(0, 100), names)}`);
}

/**
 * Opens the FIELDBOOK_READINESS directory.
 *
 * @param siteDir The built site, which provides the checklists.
 * @throws SettingsError if there's no fieldbook.yaml, or the site was built without checklists.
 */
export function openServices(dir: string, siteDir: string, store: Store): Services {
  if (!existsSync(join(dir, declarationFile))) {
    throw new SettingsError(
      `FIELDBOOK_READINESS: there's no ${declarationFile} in ${resolve(dir)}. Create one with: fieldbook ready init`,
    );
  }
  const checklist = readPublishedChecklist(siteDir);
  const services = new ServiceDirectory(dir, checklist, () => store.now());
  const read = async (): Promise<ServicesSnapshot> =>
    services.read({ fingerprint: await readReviewsVersion(store), read: () => exportRecords(store) });
  return {
    read,
    sign: async (actor, review, key) => {
      const report = findService(await read(), review.service);
      return signServiceReview(store, actor, validateReview(review, report, store.now()), key);
    },
    reviews: (service) => listServiceReviews(store, service),
    exportRecords: () => exportRecords(store),
    chapterByClaim: checklist.chapterByClaim,
  };
}
