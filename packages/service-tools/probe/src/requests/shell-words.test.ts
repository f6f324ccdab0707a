import { expect, it } from "vitest";
import { splitCommands } from "./shell-words.ts";

it.each([
  ["tsc && A='b c' node app $PORT > log", [["tsc"], ["A=b c", "node", "app", "$PORT"]]],
  [
    'export A="b"\r\nnode app | pino || exit 1',
    [
      ["export", "A=b"],
      ["node", "app"],
    ],
  ],
  ["node app & node worker", [["node", "app"]]],
  ["(cd web && tsc); node app", [["Subshell"], ["node", "app"]]],
  ["if true; then\n  node app\nfi", [["true"], ["node", "app"], ["If"]]],
  ["node 'app", undefined],
])("splits %j", (text, commands) => {
  expect(splitCommands(text)).toEqual(commands);
});
