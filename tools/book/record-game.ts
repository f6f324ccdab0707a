// npm run record-game: plays `checkout` from a script, and stores the game that the site shows. Use an idle machine.
import { bookDir } from "@fieldbook/book/dir";
import { recordedGameFile } from "@fieldbook/content/runbook-steps";
import type { GamePart, RecordedGame } from "@fieldbook/content/runbook-steps";
import { buildDebrief, formatBriefing, formatGrade, Game, incidents, maxWidth } from "@fieldbook/rehearse";
import assert from "node:assert";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

interface Move {
  readonly part: GamePart;
  /** The pause before the command, which gives the last one time to take effect. */
  readonly waitSeconds: number;
  readonly command: string;
}

const incident = incidents.find(({ name }) => name === "checkout")!;
const seed = 0;
const limitFile = "/etc/nginx/conf.d/limit.conf";

/** A debrief lists ten commands, so these and the fix stay within that. */
const wrongTurn: readonly Move[] = [
  { part: "symptoms", waitSeconds: 3, command: "metrics" },
  { part: "release", waitSeconds: 5, command: "deploy history; deploy diff v41 v42" },
  { part: "logs", waitSeconds: 5, command: "ssh lb cat /var/log/nginx/access.log | grep -v ' 503 ' | tail -n 3" },
  { part: "logs", waitSeconds: 3, command: "ssh web1 journalctl -u shop | grep -v ' 503 ' | tail -n 3" },
  {
    part: "wrongTurn",
    waitSeconds: 5,
    command: `ssh lb 'cat > ${limitFile}; nginx -s reload' <<'EOF'
limit_req_zone $server_port zone=all:1m rate=6r/s;
limit_req zone=all burst=5 nodelay;
EOF`,
  },
  { part: "wrongTurn", waitSeconds: 10, command: `ssh lb 'sed -i s/=6r/=31r/ ${limitFile}; nginx -s reload'` },
  { part: "healthCheck", waitSeconds: 15, command: "curl -sw '%{http_code}\\n' http://web1:5701/health" },
  { part: "healthCheck", waitSeconds: 3, command: "metrics | sed -n '1,3p; $p'" },
];

const fix: readonly Move[] = [
  { part: "fix", waitSeconds: 5, command: "deploy config queue=10" },
  { part: "fix", waitSeconds: 5, command: `ssh lb 'rm ${limitFile}; nginx -s reload'` },
];

async function play(moves: readonly Move[]) {
  const game = await Game.start(incident, seed, { hasTraffic: false, getWidth: () => maxWidth });
  try {
    const prompts: string[] = [];
    for (const { waitSeconds, command } of moves) {
      await sleep(waitSeconds * 1000);
      prompts.push(game.prompt);
      const { ok, output } = await game.type(command);
      assert(ok, `This command failed: ${command}\n${output}`);
    }
    const versions = await game.listVersions();
    const debrief = buildDebrief({ ...(await game.grade()), incident });
    const commands = debrief.timeline.commands.map((typed, index) => ({
      ...typed,
      part: moves[index]!.part,
      prompt: prompts[index]!,
    }));
    return { versions, commands, debrief, text: formatGrade(debrief) };
  } finally {
    await game.stop();
  }
}

const early = await play(wrongTurn);
const failedChecks = early.debrief.failures.flatMap(({ checks }) => checks.map(({ name }) => name));
assert.deepEqual(failedChecks, ["daily peak"], `The wrong turn should only fail at the peak:\n${early.text}`);
const whole = await play([...wrongTurn, ...fix]);
assert.equal(whole.debrief.verdict, "passed", `The fix should pass:\n${whole.text}`);

const recording: RecordedGame = {
  with: whole.versions,
  on: new Date().toISOString().slice(0, 10),
  seed,
  briefing: formatBriefing(incident),
  commands: whole.commands,
  earlyDebrief: early.text.slice(0, early.text.search(/^succeeded /mu)).trimEnd(),
  debrief: whole.text,
};
writeFileSync(join(bookDir, recordedGameFile), `${JSON.stringify(recording)}\n`);
process.stdout.write(`Wrote book/${recordedGameFile}. Run npm run format, and then npm run screenshot.\n`);
