import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";

/** Serves requests one at a time, taking `milliseconds` each, and records their arrival times. */
async function startService(milliseconds: number | "crashes" | "redirects") {
  const arrivalTimes: number[] = [];
  let freeAt = 0;
  const server = createServer(({ url }, response) => {
    const now = Date.now();
    arrivalTimes.push(now);
    if (url !== "/") {
      response.writeHead(url === "/private" ? 302 : 404, { location: "/" }).end();
      return;
    }
    if (typeof milliseconds === "string") {
      // The first request is the script's setup check.
      if (arrivalTimes.length === 1) response.end("ok");
      else if (milliseconds === "redirects") response.writeHead(302, { location: "/sorry" }).end();
      else response.destroy();
      return;
    }
    freeAt = Math.max(now, freeAt) + milliseconds;
    setTimeout(() => response.end("ok"), freeAt - now);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    /** The peak number of requests in any one second. */
    peakRate: () =>
      Math.max(...arrivalTimes.map((from) => arrivalTimes.filter((at) => at >= from && at < from + 1000).length)),
    stop: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

function runK6(dir: string, name: string, target: string) {
  const args = ["run", "--quiet", "--no-usage-report", "--address", "", "-e", `TARGET=${target}`, name];
  return runProgram("k6", args, { cwd: dir, timeout: 60 });
}

async function checkRedirectsCountAsFailures(dir: string, script: string): Promise<string> {
  const service = await startService("redirects");
  try {
    writeFileSync(join(dir, "redirects.js"), script.replace("peak = 20", "peak = 2"));
    const { stdout } = await runK6(dir, "redirects.js", service.url);
    assert.match(stdout, /http_req_failed\.*: [1-9]/u);
    return "k6 counted the redirects as failed requests";
  } finally {
    service.stop();
  }
}

export default trial({
  tools: ["k6"],
  async run({ blocks, dir, testCase, control }) {
    // Speed the script up so that a minute takes 200 ms, and scale the load down.
    const shortScript = blocks["limit.js"]!.replaceAll(
      /duration: "(\d+)m"/g,
      (_, minutes) => `duration: "${Math.ceil(Number(minutes) / 5)}s"`,
    ).replace("peak = 100", "peak = 20");
    /** Returns the peak request rate that reaches a service with the given service time. */
    const measurePeakRate = async (name: string, script: string, milliseconds: number | "crashes"): Promise<number> => {
      const service = await startService(milliseconds);
      try {
        writeFileSync(join(dir, name), script);
        const { exitCode, stderr } = await runK6(dir, name, service.url);
        assert.equal(exitCode, 0, stderr);
        return service.peakRate();
      } finally {
        service.stop();
      }
    };
    await testCase("the URL has a typo or redirects to a login page", async () => {
      const service = await startService(2);
      try {
        writeFileSync(join(dir, "wrong.js"), shortScript);
        for (const path of ["typo", "private"]) {
          const { stderr } = await runK6(dir, "wrong.js", service.url + path);
          assert.match(stderr, /TARGET returned status (404|302)/u);
        }
        assert.ok(service.peakRate() <= 2);
        return "the script stops after one request";
      } finally {
        service.stop();
      }
    });
    await Promise.all([
      testCase("a service that starts redirecting to an error page", () =>
        checkRedirectsCountAsFailures(dir, shortScript),
      ),
      testCase("a service with capacity for three times its peak", async () => {
        const rate = await measurePeakRate("fast.js", shortScript, 2);
        assert.ok(rate >= 45, `${rate} requests per second`);
        return "it received three times its peak load and kept up";
      }),
      testCase("a service that can handle only half the load", async () => {
        const rate = await measurePeakRate("slow.js", shortScript, 33);
        assert.ok(rate >= 45, `only ${rate} requests per second`);
        return "the script kept sending at the full rate, as users would";
      }),
      testCase("a service that drops every connection", async () => {
        const rate = await measurePeakRate("crashes.js", shortScript, "crashes");
        assert.ok(rate >= 45, `only ${rate} requests per second`);
        return "the script ran to the end at the full rate, and k6 exited with 0";
      }),
      control("the same service, with a script that waits for each response", async () => {
        const closedLoop = shortScript.replace(
          /executor:[\s\S]*?\],\n/,
          'executor: "constant-vus", vus: 5, duration: "6s",\n',
        );
        const rate = await measurePeakRate("closed-loop.js", closedLoop, 33);
        assert.ok(rate >= 45, `only ${rate} requests per second arrived, so the service never went past its limit`);
      }),
    ]);
  },
});
