import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";

export default trial({
  tools: ["python3"],
  async run({ blocks, dir, testCase, control }) {
    const script = blocks["schedule.py"]!;
    const runScript = async (text: string) => {
      writeFileSync(join(dir, "edited.py"), text);
      return runProgram("python3", ["edited.py"], { cwd: dir });
    };
    const readCalendar = (): string => readFileSync(join(dir, "schedule.ics"), "utf8");
    const readValues = (name: string): readonly string[] =>
      [...readCalendar().matchAll(new RegExp(`^${name}:(.*)\r$`, "gmu"))].map((match) => match[1]!);

    await testCase("eight engineers and sixteen weeks", async () => {
      const { exitCode, stdout, stderr } = await runScript(script);
      assert.equal(exitCode, 0, stderr);
      assert.match(stdout, /No one is on call after 2027-04-27/u);
      const starts = readValues("DTSTART");
      const ends = readValues("DTEND");
      const titles = readValues("SUMMARY");
      assert.equal(starts.length, 16);
      assert.deepEqual(starts.slice(1), ends.slice(0, -1));
      // iCalendar treats an unescaped comma as a separator.
      assert.equal(titles[1], String.raw`On call: Engineer 2\, then Engineer 1`);
      return "two people are always on call, and each primary is the next week's secondary";
    });
    await testCase("an engineer named Zoë", async () => {
      const { exitCode, stderr } = await runScript(script.replace("Engineer 2", "Zoë"));
      assert.equal(exitCode, 0, stderr);
      assert.match(readCalendar(), /On call: Zoë/u);
      return "her name is preserved";
    });
    await testCase("a name is written last name first", async () => {
      await runScript(script.replace("Engineer 2", "Doe, Jane"));
      assert.equal(readValues("SUMMARY")[1], String.raw`On call: Doe\, Jane\, then Engineer 1`);
      return "its comma is escaped";
    });
    await testCase("the schedule is regenerated the next day, and a second team uses the script too", async () => {
      await runScript(script);
      const ids = readValues("UID");
      const [sequence] = readValues("SEQUENCE");
      await runScript(script.replace("dt.timezone.utc)", "dt.timezone.utc) + dt.timedelta(days=1)"));
      assert.deepEqual(readValues("UID"), ids);
      assert.ok(Number(readValues("SEQUENCE")[0]) > Number(sequence));
      await runScript(script.replace("platform.", "billing."));
      assert.ok(readValues("UID").every((id) => !ids.includes(id)));
      return "the new events are marked as updates, and the other team's have different IDs";
    });
    const sameNetworkScript = script.replace('"Engineer 2", "network B"', '"Engineer 2", "Network A"');
    await testCase("two adjacent people use the same network, capitalized differently", async () => {
      const { exitCode, stderr } = await runScript(sameNetworkScript);
      assert.equal(exitCode, 1);
      assert.match(stderr, /Engineer 2 and Engineer 1 are both on Network A/u);
      return "the script names them and writes no schedule";
    });
    await control("the same, without the network check", async () => {
      const { exitCode } = await runScript(
        sameNetworkScript.replace("primary[1].lower() == secondary[1].lower()", "False"),
      );
      assert.equal(exitCode, 1, "one carrier outage could cut off both on-call engineers");
    });
  },
});
