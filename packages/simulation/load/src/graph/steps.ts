import type { Call, Service, Step } from "./declaration.ts";

/** Returns each request type's steps and their path under the service, starting with the unnamed default. */
export const listStepsByRequest = ({
  steps,
  requests = {},
}: Service): readonly (readonly [path: string, steps: readonly Step[]])[] => [
  ["steps", steps],
  ...Object.entries(requests).map(([name, requestSteps]) => [`requests.${name}`, requestSteps] as const),
];

/** Returns a request type's index in {@link listStepsByRequest}. */
export const getRequestIndex = ({ requests = {} }: Service, request: string | undefined): number =>
  request === undefined ? 0 : Object.keys(requests).indexOf(request) + 1;

const withLookup = (path: string, call: Call): readonly (readonly [path: string, call: Call])[] => [
  ...(call.cache?.store === undefined ? [] : [[`${path}.cache.store`, call.cache.store] as const]),
  [path, call],
];

/** Returns a step's calls and their paths, including calls to cache servers. */
function listStepCalls(step: Step, path: string): readonly (readonly [path: string, call: Call])[] {
  switch (step.kind) {
    case "work":
      return [];
    case "call":
    case "fan-out":
      return withLookup(`${path}.call`, step.call);
    case "parallel":
    case "one-of":
      return step.calls.flatMap((call, index) => withLookup(`${path}.calls[${index}]`, call));
  }
}

/** Returns a step's calls, each with the mean number of times that a request makes it. Cache lookups aren't listed. */
export function listCallFrequencies(step: Step): readonly (readonly [call: Call, frequency: number])[] {
  switch (step.kind) {
    case "work":
      return [];
    case "call":
      return [[step.call, step.call.share ?? 1]];
    case "fan-out":
      return [[step.call, step.count * (step.call.share ?? 1)]];
    case "parallel":
      return step.calls.map((call) => [call, call.share ?? 1]);
    case "one-of": {
      const rest = Math.max(0, 1 - sumStatedShares(step));
      const unstated = step.calls.filter(({ share }) => share === undefined).length;
      return step.calls.map((call) => [call, call.share ?? rest / unstated]);
    }
  }
}

/** Returns the fraction of requests that a `one-of` step assigns explicitly, including those that skip it. */
export const sumStatedShares = ({ calls, skip = 0 }: Extract<Step, { kind: "one-of" }>): number =>
  calls.reduce((sum, { share = 0 }) => sum + share, skip);

/** Returns all of a service's calls and their paths. */
export const listServiceCalls = (service: Service, path: string): readonly (readonly [path: string, call: Call])[] =>
  listStepsByRequest(service).flatMap(([stepsPath, steps]) =>
    steps.flatMap((step, index) => listStepCalls(step, `${path}.${stepsPath}[${index}]`)),
  );

/** Reports whether a call goes through a message queue. */
export const isAsync = (call: Call): boolean => call.async !== undefined && call.async !== false;
