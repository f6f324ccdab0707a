import type { Value } from "../history.ts";
import type { ModelName } from "../models/models.ts";
import type { OperationSet } from "./object-history.ts";

const subsets: readonly Value[] = [[], [1], [2], [1, 2], [2, 1, 3], ["#set", 3], ["#set", 1, 3], ["#set", 2, 3]];
const createBalances = (a: number, b: number): Value => ["#map", ["a", a], ["b", b]];
const transfer = (from: string, to: string, amount: number): Value => [
  "#map",
  [":amount", amount],
  [":from", from],
  [":to", to],
];

/** Each object's operations and possible results in random histories. */
export const operationSets: readonly (readonly [ModelName, OperationSet])[] = [
  [
    "set",
    {
      calls: [
        ["add", 1],
        ["add", 2],
        ["remove", 1],
        ["contains", 1],
        ["read", null],
      ],
      results: { read: subsets, contains: [true, false] },
    },
  ],
  [
    "mutex",
    {
      calls: [
        ["acquire", null],
        ["release", null],
        ["lock", null],
        ["unlock", null],
      ],
      results: {},
    },
  ],
  [
    "fifo-queue",
    {
      calls: [
        ["enqueue", 1],
        ["enqueue", 2],
        ["enqueue", 3],
        ["dequeue", null],
        ["dequeue", null],
      ],
      results: { dequeue: [1, 2, 3, null] },
    },
  ],
  [
    "set",
    {
      calls: [
        ["add", 1],
        ["add", 2],
        ["add", 3],
        ["read", null],
        ["read", null],
      ],
      results: { read: subsets },
    },
  ],
  [
    "unordered-queue",
    {
      calls: [
        ["enqueue", 1],
        ["enqueue", 2],
        ["enqueue", 3],
        ["dequeue", null],
        ["dequeue", null],
      ],
      results: { dequeue: [1, 2, 3, null] },
    },
  ],
  [
    "stack",
    {
      calls: [
        ["push", 1],
        ["push", 2],
        ["push", 3],
        ["pop", null],
        ["pop", null],
      ],
      results: { pop: [1, 2, 3, null] },
    },
  ],
  [
    "semaphore",
    {
      calls: [
        ["acquire", null],
        ["acquire", 2],
        ["release", null],
      ],
      results: {},
    },
  ],
  [
    "counter",
    {
      calls: [
        ["add", 2],
        ["add", -1],
        ["increment", null],
        ["decrement", null],
        ["read", null],
        ["read", null],
      ],
      results: { read: [0, 1, 2, 3, 4, 5, -1, -2, -3] },
    },
  ],
  [
    "bank",
    {
      calls: [
        ["transfer", transfer("a", "b", 1)],
        ["transfer", transfer("b", "a", 2)],
        ["read", null],
        ["read", null],
      ],
      results: {
        read: [
          createBalances(2, 2),
          createBalances(1, 3),
          createBalances(3, 1),
          createBalances(4, 0),
          createBalances(0, 4),
          createBalances(1, 1),
        ],
      },
    },
  ],
];
