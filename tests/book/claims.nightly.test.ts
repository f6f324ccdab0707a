import { claims } from "@fieldbook/book";
import { evidenceDir } from "@fieldbook/book/dir";
import { CampaignPool, experimentIdentities, proveClaim, readEvidence } from "@fieldbook/lab/node";
import { afterAll, expect, it } from "vitest";

/** A claim is fast if it and its control simulate fewer events than this. `npm run verify` runs the slow ones too. */
const maxEvents = 300_000;

const getIdentity = experimentIdentities();
const pool = new CampaignPool();
afterAll(() => pool.close());

const fastClaims = claims
  .map((claim) => ({ id: claim.id, claim, stored: readEvidence(evidenceDir, claim.id)?.sides }))
  .filter(({ stored }) => stored === undefined || stored.claim.events + stored.control.events < maxEvents);

it.each(fastClaims)("$id and its control reproduce their stored evidence", { timeout: 300_000 }, async (test) => {
  const engine = getIdentity(test.claim.experiment.id);
  const { sides } = await proveClaim(test.claim, pool, { engine, date: "2000-01-01" });
  expect(sides.claim, sides.claim.message).toMatchObject({ met: true });
  expect(sides.control, sides.control.message).toMatchObject({ met: true });
  expect(sides).toEqual(test.stored);
});
