import { renderManual } from "@fieldbook/content";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "../data/manuals.ts";
import { probeLab } from "../data/probe-lab.ts";
import type { Page } from "./page.ts";

const dir = "docs/examples/probe/lab";
const render = (markdown: string): string => renderManual(markdown, (url) => url).html;
const renderCode = (language: string, code: string): string => render(`~~~${language}\n${code}\n~~~`);

/** Shows the routes from the file that the reader runs. */
function renderRoutes(file: string): string {
  const source = readFileSync(join(repositoryRoot, dir, file), "utf8");
  if (file.endsWith(".py")) return renderCode("python", source.slice(source.indexOf("@app.post(")).trim());
  return renderCode("js", source.slice(source.indexOf("app.post("), source.indexOf("app.listen(")).trim());
}

export const buildProbeLabPage = (): Page => ({
  id: `lab/${probeLab.id}`,
  title: probeLab.title,
  description: "Find and fix three bugs in a small Express or Flask service with fieldbook probe.",
  html: `<p>This ticket shop has three routes. Each works when you try it by hand, and each has a bug. You’ll find them on your own machine with <code>fieldbook probe</code>, which drops connections, overlaps requests, and shows the rows that end up different.</p>
<h2 id="read">Read the code</h2>
<p>For each route, ask what happens if a call fails, if its reply is lost, or if two requests arrive at once. Emails are unique, and the show has one seat left.</p>
${renderRoutes("server.mjs")}
<details><summary>Show the Python version</summary>${renderRoutes("server.py")}</details>
<h2 id="run">Run the probe</h2>
<p><a href="/docs/reference/package/#install">Install Fieldbook</a> and <a href="/docs/reference/package/#sample-files">copy its sample files</a>, or use a clone of the repository. Then run this command. It downloads Express and a private PostgreSQL server.</p>
${renderCode("sh", `npm run lab --prefix ${dir}`)}
<p>For the Python version, replace <code>lab</code> with <code>lab:python</code>. It runs Flask as a real process, which <a href="/docs/reference/probe-run/#requirements">needs Linux</a>.</p>
${renderCode("sh", `npm run lab:python --prefix ${dir}`)}
<p>Each finding shows the rows from a clean run, then the rows from the run that went wrong.</p>
<p>Add <code>-- --case</code> and a finding’s ID to see the messages behind it.</p>
<h2 id="fix">Fix the bugs</h2>
<p>Edit <code>server.mjs</code> or <code>server.py</code> in that directory, and run the command again. You’re done when there are no findings.</p>
<details><summary>Show the solution</summary>${renderRoutes("solution.mjs")}</details>
<details><summary>Show the Python solution</summary>${renderRoutes("solution.py")}</details>
<p>What happens now if the customer clicks Pay twice?</p>
<details><summary>Show the answer</summary><p>They’re charged twice, because each request gets a new idempotency key. The probe can’t call that a bug, since two requests could be two purchases. Only the client knows that they’re the same one, so the client has to supply the key.</p></details>
<p>Now <a href="/docs/guides/probe/#probe-your-service">probe your own service</a>.</p>`,
  headings: [],
  hasToc: false,
});
