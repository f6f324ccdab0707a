import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";

const paths = {
  kettle: "M5 20h14l-1.5-8.5a2 2 0 0 0-2-1.5h-7a2 2 0 0 0-2 1.5zM8 10a4 5.5 0 0 1 8 0M5.6 16.5 2 10.5h2l2.2 2.3",
  cross: "M7 7l10 10M17 7 7 17",
  clock: "M12 3a9 9 0 1 0 .01 0M12 7v5l3.5 2",
  scissors: "M6 4.5a2.5 2.5 0 1 0 .01 0M6 14.5a2.5 2.5 0 1 0 .01 0M8 8.5 20 18M8 15.5 20 6",
};

export const drawIcon = (name: keyof typeof paths): Markup =>
  markup`<svg class="net-icon" viewBox="0 0 24 24" aria-hidden="true"><path d="${paths[name]}"/></svg>`;
