import { groupBy } from "@fieldbook/kernel";
import type { Drill, PlayerAction } from "./drill.ts";
import type { Verb } from "./verbs.ts";
import { verbs } from "./verbs.ts";

export interface PaletteOption {
  /** A label such as "+3". A target that takes no amount has one option without it. */
  readonly amount?: string | undefined;
  readonly action: PlayerAction;
}

export interface PaletteVerb {
  readonly verb: Verb;
  readonly name: string;
  readonly amountLabel: string;
  /** Empty if there's nothing to apply the verb to, as in a drill without flags. */
  readonly targets: readonly { readonly target: string; readonly options: readonly PaletteOption[] }[];
}

/** Groups a drill's actions by verb, then target, then amount. */
export const listPaletteVerbs = ({ actions }: Pick<Drill, "actions">): readonly PaletteVerb[] =>
  (Object.keys(verbs) as Verb[]).map((verb) => {
    const verbActions = actions.filter(({ choice }) => choice?.verb === verb);
    const targets = [...groupBy(verbActions, ({ choice }) => choice!.target)].map(([target, options]) => ({
      target,
      options: options.map((action) => ({ amount: action.choice!.amount, action })),
    }));
    return { verb, ...verbs[verb], targets };
  });
