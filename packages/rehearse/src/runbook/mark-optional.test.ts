import { expect, it } from "vitest";
import { mayFailMark } from "../sandbox/client-errors.ts";
import { markOptionalCommands } from "./mark-optional.ts";

// Each ^ stands for the mark.
it.each([
  "^a || true",
  "^a && ^b || echo gone && c",
  "^a | ^b || :; c",
  "a || exit 1",
  "a || b",
  "^a | ^grep -q OOM && b",
  "a | tee log && b",
  "a && b | grep c",
  "^a || /bin/true",
  "n=$(^a) || n=0",
  "^a || { echo gone; continue; }",
  "a || { echo gone; exit 1; }",
  "f() { ^a || return 0; b || return 1; c || return; }",
  "for try in 1 2; do ^a && break; b; done",
  "a || echo 'STOP: no keys'",
  "a && echo done",
  '^a || echo "$(b)"',
  "if ^a; then b; elif ^c; then d; else e; fi",
  "while ^read -r key; do a; done < <(b)",
  "until ^a | ^grep -q OK; do sleep 1; done",
  "! ^a",
  "time ^a || true",
  "^A=1 a || true",
  "^2>&1 a || true",
  "A=1 || true",
  "x=$(^a) || true",
  "x=$(< file) || true",
  "x=$(^a || true)",
  'if ^[ "`^a`" = 1 ]; then b; fi',
  "if [[ $(^a) = 1 ]]; then b; fi",
  "{ ^a; (^b); } || true",
  "for x in 1; do ^a || continue; b; done",
  "f() { a; ^b || true; }",
  "{ f() { a; }; } || true",
  "^a <<SQL || true\nb || true\nSQL",
  "echo 'é😀 a || true' # b || true\n^c || true",
  "ssh db1 'a || true'",
  "a || true; fi",
])("marks %j", (expected) => {
  expect(markOptionalCommands(expected.replaceAll("^", ""))).toBe(expected.replaceAll("^", mayFailMark));
});
