/** Exports for this repository's other packages. They can change in any release. */
export type * from "./scenes/pictures/addresses.ts";
export type * from "./scenes/pictures/batch.ts";
export type * from "./scenes/pictures/bucket.ts";
export type * from "./scenes/pictures/cluster.ts";
export type * from "./scenes/pictures/grid.ts";
export type * from "./scenes/pictures/log.ts";
export type * from "./scenes/pictures/merge.ts";
export type * from "./scenes/pictures/moves.ts";
export type * from "./scenes/pictures/pool.ts";
export type * from "./scenes/pictures/queue.ts";
export type * from "./scenes/pictures/rollout.ts";
export type * from "./scenes/pictures/timeline.ts";

export { toAttemptEvent } from "./scenes/graph-events.ts";
export type { ProtocolEvents } from "./scenes/record-protocol.ts";
export { markOnce } from "./scenes/mark-once.ts";
export { selectEvents } from "./scenes/recording.ts";
export type * from "./scenes/recording.ts";
export type * from "./scenes/scene.ts";
export { buildScript } from "./scenes/script.ts";
export type { SceneScript, Shot } from "./scenes/script.ts";
export { mapStrings } from "./scenes/script.ts";
export { listSceneSliders, validateSliders } from "./scenes/sliders.ts";
export type { Slider } from "./scenes/sliders.ts";

export type { HandledEvent, Invocation, RoutedMessage } from "@fieldbook/engine";
export type * from "@fieldbook/systems/internal";
