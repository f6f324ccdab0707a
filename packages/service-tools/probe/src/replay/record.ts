// Records the requests that a case sends, so that any kind of race can be explained and replayed.
import type { Contender, Target, Tools, Trap } from "../backend.ts";
import type { Call } from "../calls.ts";

export interface RecordedOverlap {
  readonly first: Target;
  readonly rival: Contender;
  readonly trap: Trap | undefined;
  readonly calls: readonly Call[];
}

export interface Recording {
  readonly before: Target[];
  overlap?: RecordedOverlap;
  readonly after: Target[];
}

export function record(tools: Tools, recording: Recording): Tools {
  const overrides: Pick<Tools, "send" | "overlap"> = {
    send(target, ...rest) {
      (recording.overlap ? recording.after : recording.before).push(target);
      return tools.send(target, ...rest);
    },
    async overlap(first, rival, trap) {
      const run = await tools.overlap(first, rival, trap);
      recording.overlap = { first, rival, trap, calls: run.calls };
      return run;
    },
  };
  return new Proxy(tools, {
    get(target, name) {
      const value: unknown = Reflect.get(Object.hasOwn(overrides, name) ? overrides : target, name);
      return typeof value === "function" ? (value.bind(target) as unknown) : value;
    },
  });
}
