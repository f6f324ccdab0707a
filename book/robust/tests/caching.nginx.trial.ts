/*
 * Tests the chapter's nginx config in front of an application that can be slow, broken, or down. When you change the
 * config, also run `node book/robust/tests/caching.nginx-controls.trial.ts`, which checks that each part is needed.
 */
import { trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { startApplication } from "./caching.nginx-application.fixture.ts";
import type { Application } from "./caching.nginx-application.fixture.ts";
import { isolatedCases, sequentialCases } from "./caching.nginx-load.fixture.ts";
import { editedConfigCases } from "./caching.nginx-edits.fixture.ts";
import { startNginx } from "./caching.nginx-server.fixture.ts";
import type { Nginx } from "./caching.nginx-server.fixture.ts";
import { concurrentCases, extraCases } from "./caching.nginx-cases.fixture.ts";
import type { TestCase } from "./caching.nginx-cases.fixture.ts";

type CaseRunner = TestCase[1];

/** Starts nginx and the application, and stops both even if the test case fails. */
async function withNginx<T>(config: string, runCase: (app: Application, nginx: Nginx) => Promise<T>): Promise<T> {
  const app = await startApplication();
  try {
    const nginx = await startNginx(config, app.port);
    try {
      return await runCase(app, nginx);
    } finally {
      await nginx.stop();
    }
  } finally {
    await app.stop();
  }
}

/** Runs a case on a separate nginx, with a 1 MB cache that fills up quickly. */
export const runIsolated = (config: string, runCase: CaseRunner): Promise<string> =>
  withNginx(config.replace(/max_size=\w+/u, "max_size=1m"), runCase);

/** Holds a running case's result, including a failure, until it's reported in order. */
function defer(result: Promise<string>): () => Promise<string> {
  result.catch(() => {});
  return () => result;
}

async function run({ blocks, testCase, control }: TrialContext): Promise<void> {
  const { "pages.conf": config = "", "header.txt": header = "", "refresh.sh": refresh = "" } = blocks;
  const isolated = isolatedCases(header).map(([name, runCase]) => [name, defer(runIsolated(config, runCase))] as const);
  await withNginx(config, async (app, nginx) => {
    const concurrent = concurrentCases(header, refresh).map(
      ([name, runCase]) => [name, defer(runCase(app, nginx))] as const,
    );
    for (const [name, result] of concurrent) await testCase(name, result);
    for (const [name, runCase] of [...extraCases(header, refresh), ...sequentialCases(header)])
      await testCase(name, () => runCase(app, nginx));
  });
  for (const [name, result] of isolated) await testCase(name, result);
  for (const [name, runCase, edit] of editedConfigCases(refresh))
    await testCase(name, () => runIsolated(edit(config), runCase));
  const [, accountCase] = concurrentCases(header, refresh).find(([name]) => name.startsWith("an account page"))!;
  const withoutBypass = config.replaceAll("$session $http_authorization", "");
  await control("without the two lines for signed-in customers", () => runIsolated(withoutBypass, accountCase));
}

export default trial({ tools: ["nginx", "curl"], run });
