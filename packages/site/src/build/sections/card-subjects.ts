import { breach } from "../../features/breach/subject.ts";
import { createSimulatedSource } from "../../features/hunt/simulate.ts";
import { createHuntSubject } from "../../features/hunt/subject.ts";
import { puzzleSubject } from "../../features/puzzle/subject.ts";
import type { Subject } from "../../features/stage/card.ts";

/** The subjects of hands-on cards, as the build draws them. Each also needs its entries in `page-scripts.ts`. */
export const subjects: readonly Subject[] = [breach, createHuntSubject(createSimulatedSource()), puzzleSubject];
