import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { inferProject } from "./index.ts";

it("infers the entry file and settings, and takes no value from .env", () => {
  const cwd = mkdtempSync(join(tmpdir(), "fieldbook-probe-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const scripts = { start: "npm run serve", serve: "tsc && MODE=live node --trace-warnings app --quiet" };
  const files = {
    "package.json": JSON.stringify({ scripts }),
    "app.js": "",
    ".env.example":
      "\uFEFFHOOK=http://localhost:$PORT/hook\nPROD_DB_HOSTNAME=localhost\nREDIS_URL=rediss://:pw@cache.example/2\nJWT_SECRET=",
    ".env": "STRIPE_KEY=live\nMAIN=postgres://me@db.example/real",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { project } = inferProject({ cwd, args: [] });
  expect(project).toMatchObject({ entry: "app.js", args: ["--quiet"] });
  expect(project.env).toEqual({
    PORT: "3000",
    MODE: "live",
    HOOK: "http://localhost:3000/hook",
    PROD_DB_HOSTNAME: "db",
    REDIS_URL: "redis://redis:6379/2",
    JWT_SECRET: expect.stringMatching(/^\w{64}$/) as string,
    MAIN: "postgres://app:app@db:5432/app",
  });
});

it.each([
  ["nodemon", "app.js"],
  ["nodemon --watch other -e js,json", "app.js"],
  ["nodemon --exec babel-node other.js", "other.js"],
  ["tsx watch other.js", "other.js"],
  ["node --watch -r ./app.js other.js", "other.js"],
  ["nodemon unbuilt.js", undefined],
  ["nodemon --exec 'node other.js'", "other.js"],
  ["dotenv -e .env -- cross-env A=1 node other | pino-pretty", "other.js"],
  ["pm2-runtime start other.js", "other.js"],
  ["sh run.sh", "other.js"],
  ["./serve", "serve"],
  ["npm start", undefined],
  ["node unbuilt.js other.js", undefined],
  ["cd server && node app.js", undefined],
])("follows the start script %j, or rejects it", (start, entry) => {
  const cwd = mkdtempSync(join(tmpdir(), "fieldbook-probe-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const files = {
    "package.json": JSON.stringify({ main: "app.js", scripts: { start } }),
    "app.js": "",
    "other.js": "",
    "run.sh": '# Don\'t edit.\nexport A=1\nexec node other.js "$@"',
    serve: "#!/usr/bin/env node",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const infer = () => inferProject({ cwd, args: [] }).project;
  if (entry === undefined) expect(infer).toThrow("name the entry file");
  else expect(infer()).toMatchObject({ entry, args: [] });
});
