import { getComplication, incidentsByDifficulty } from "@fieldbook/rehearse";
import { mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { Progress } from "./progress.ts";

const { dir, writeTempFile } = useTempDir();
const incident = incidentsByDifficulty[0]!;
const [first = "", second = "", ...others] = incident.complications.map(({ name }) => name);
const open = (name: string): Progress => new Progress({ XDG_STATE_HOME: join(dir, name) });

it("keeps unknown entries, and a pass from another terminal", () => {
  const saved = { future: { best: 1 }, [incident.name]: ["retired"] };
  const file = writeTempFile("kept/fieldbook/rehearsals.json", JSON.stringify(saved));
  const progress = open("kept");
  open("kept").recordPass(incident, first);
  progress.recordPass(incident, second);
  progress.recordPass(incident, second);
  expect(JSON.parse(readFileSync(file, "utf8"))).toEqual({
    ...saved,
    [incident.name]: ["retired", first, second],
    passedOn: { [incident.name]: { [first]: expect.any(String) as unknown, [second]: expect.any(String) as unknown } },
  });
  expect(open("kept").countPassed(incident)).toBe(2);
});

it("picks a variation that you haven't passed, until there are none", () => {
  const progress = open("seeds");
  const pick = () =>
    new Set(Array.from({ length: 500 }, () => getComplication(incident, progress.chooseSeed(incident)).name));
  for (const name of [first, ...others]) progress.recordPass(incident, name);
  expect([...pick()]).toEqual([second]);
  progress.recordPass(incident, second);
  expect(pick().size).toBe(incident.complications.length);
});

it("starts over if the file is empty", () => {
  writeTempFile("empty/fieldbook/rehearsals.json", "");
  expect(open("empty").recordPass(incident, first)).toBeUndefined();
  expect(open("empty").countPassed(incident)).toBe(1);
});

it("warns about a corrupt file, and keeps a backup of each one", () => {
  const texts = [`{"${incident.name}":["${second}"],}`, "{", "null", "[1]", '"text"', `{"${incident.name}":7}`];
  const backups = texts.map((text) => {
    writeTempFile("corrupt/fieldbook/rehearsals.json", text);
    expect(open("corrupt").countPassed(incident)).toBe(0);
    const warning = open("corrupt").recordPass(incident, first);
    expect(warning).toContain("was corrupt");
    expect(open("corrupt").countPassed(incident)).toBe(1);
    return /from (.*)\.$/u.exec(warning!)![1]!;
  });
  expect(backups.map((file) => readFileSync(file, "utf8"))).toEqual(texts);
});

it("uses the home directory unless XDG_STATE_HOME is absolute", () => {
  new Progress({ XDG_STATE_HOME: "relative", HOME: dir }).recordPass(incident, first);
  expect(readdirSync(join(dir, ".local/state/fieldbook"))).toEqual(["rehearsals.json"]);
});

it("only warns if there's nowhere to save", () => {
  const bystander = writeTempFile("blocked/fieldbook", "mine");
  for (const progress of [new Progress({}), open("blocked")]) {
    expect(progress.recordPass(incident, first)).toContain("your progress wasn't saved");
    expect(progress.countPassed(incident)).toBe(1);
  }
  expect(readFileSync(bystander, "utf8")).toBe("mine");
});

it("doesn't write through a link to another file", () => {
  const bystander = writeTempFile("linked/fieldbook/notes", '{"mine":1}');
  symlinkSync(bystander, join(dir, "linked/fieldbook/rehearsals.json"));
  expect(open("linked").recordPass(incident, first)).toBeUndefined();
  expect(readFileSync(bystander, "utf8")).toBe('{"mine":1}');
});

it("doesn't replace a file that it can't read", () => {
  const file = join(dir, "unreadable/fieldbook/rehearsals.json");
  mkdirSync(dirname(file), { recursive: true });
  // Not even root can read a link to itself.
  symlinkSync(file, file);
  expect(open("unreadable").recordPass(incident, first)).toContain("Can't read");
  expect(readlinkSync(file)).toBe(file);
});
