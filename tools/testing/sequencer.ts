import { BaseSequencer } from "vitest/node";
import type { TestSpecification } from "vitest/node";
import { getTier } from "./tiers.mjs";

const isNightly = ({ moduleId }: TestSpecification): boolean => getTier(moduleId) === "nightly";

/** The longest files are nightly ones. Starting those first keeps a run from ending with one long file alone. */
export class NightlyFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...sorted.filter(isNightly), ...sorted.filter((file) => !isNightly(file))];
  }
}
