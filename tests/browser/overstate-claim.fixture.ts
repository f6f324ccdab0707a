/** Preloaded into a test's server, to give it a claim that a run can contradict. The book shouldn't have one. */
import { claims } from "@fieldbook/book";
import { holds } from "@fieldbook/lab";

const claim = claims.find(({ id }) => id === "ten-deployments-say-nothing")!;
Object.assign(claim, { expect: holds("near", { seeds: 1 }) });
