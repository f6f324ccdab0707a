import { expect, it, vi } from "vitest";
import { failover } from "../incidents/failover.ts";
import { printDefinitions } from "./client-errors.ts";
import { runWatched } from "./failed.ts";
import { parseRunbook } from "./read-runbook.ts";

it("reports a client's error without typing in a shell that has ended", async () => {
  const steps = parseRunbook(failover, "```sh\nredis-cli scann; exit\n```", "ours.md");
  const type = vi.fn<(commands: string) => Promise<{ ok: true; output: "" }>>();
  type.mockResolvedValue({ ok: true, output: "" });
  const typeAndRecord = () => Promise.resolve({ ok: false, output: "ERR unknown command", ended: "exited" as const });
  const { failure } = await runWatched({ type, typeAndRecord }, steps[0]!);
  expect(failure).toBe('it printed "ERR unknown command"');
  expect(type).not.toHaveBeenCalledWith(printDefinitions);
});
