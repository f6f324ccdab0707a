import { expect, it } from "vitest";
import { Absences } from "./absences.ts";

it("has no verdict for a missing command or socket, unless it's harmless or ignored", () => {
  const absences = Object.assign(new Absences(), { isStarting: true });
  const names = ["git rev-parse HEAD", "/app/.pm2/rpc.sock", "ffmpeg -version", "/app/redis.sock", "git log && make"];
  for (const name of names) absences.allow(name);
  absences.isStarting = false;
  expect([absences.allow("git rev-parse HEAD"), absences.allow("sendmail")]).toEqual([true, false]);
  expect(absences.listUnknown(["ffmpeg"]).map((reason) => /--ignore (\S+)/.exec(reason)![1])).toEqual([
    "redis.sock",
    "git",
  ]);
});
