import { runProgram, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Lines in the chapter's nginx log format. */
const log = `200 hit 0.000 /a
200 renewing 0.506 /renewed
200 outage 0.003 /broken
502 fetched 3.001 /stuck
503 local 0.000 /shed
200 hit 0.000 /a
`;
const expectedCounts = { hit: 2, renewing: 1, outage: 1, fetched: 1, local: 1 };

export default trial({
  tools: ["mtail"],
  async run({ dir, blocks: { "pages.mtail": program = "" }, testCase, control }) {
    const checkCounts = async (name: string, text: string, lines = log): Promise<string> => {
      const programs = join(dir, name);
      mkdirSync(programs);
      writeFileSync(join(programs, "pages.mtail"), text);
      writeFileSync(join(dir, "pages.log"), lines);
      const files = ["--progs", programs, "--logs", join(dir, "pages.log")];
      const options = ["--one_shot", "--one_shot_format=prometheus", "--address=127.0.0.1", "--port=0"];
      const { stdout, stderr } = await runProgram("mtail", [...options, ...files]);
      for (const [served, expected] of Object.entries(expectedCounts)) {
        const line = new RegExp(`^pages_served_total\\{.*served="${served}".*\\} ${expected}$`, "mu");
        assert.match(stdout, line, `"${served}" responses aren't counted. ${stderr}`);
      }
      return "two hits, and one each of fetched, renewing, outage, and local";
    };
    await testCase("a log with all five kinds of response", () => checkCounts("original", program));
    await testCase("the log also has blank lines and lines in nginx's default format", () =>
      checkCounts("mixed", program, `\n127.0.0.1 - - [25/Dec/2026:10:00:00 +0000] "GET /fresh HTTP/1.1" 200 5\n${log}`),
    );
    await control("without the label", () =>
      checkCounts("without-label", program.replace("[$served]", "").replace(" by served", "")),
    );
  },
});
