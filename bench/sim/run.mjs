// Measures the sample shop's checkout test. Usage: node bench/sim/run.mjs speed|determinism [RUNS]
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { freePort, waitFor } from "@fieldbook/processes";
import { simulate } from "@fieldbook/sim";
import { fakePayments } from "../../docs/examples/sim/fakes.mjs";
import { readCpuSeconds } from "./cpu.mjs";

const shop = fileURLToPath(new URL("../../docs/examples/sim/fixed.mjs", import.meta.url));
const runs = Number(process.argv[3] ?? 1000);
const options = { budget: 3_600_000, workers: 1, quiet: true };
let completed = 0;

async function simulated(sim) {
  const charges = [];
  await sim.host("payments", () => fakePayments(charges).listen(80));
  await sim.host("shop", shop, { env: { PORT: 80, PAYMENTS_URL: "http://payments" } });
  const { ok } = await fetch("http://shop/checkout", { method: "POST" });
  await sim.settle();
  assert(ok ? charges.length === 1 : charges.length <= 1);
  completed++;
}

/** The same test with a fresh process and real sockets. It has no faults, and skips the 31 s idle wait. */
async function real() {
  const [charges, port] = [[], await freePort()];
  const payments = fakePayments(charges).listen(0, "127.0.0.1");
  await once(payments, "listening");
  const env = { PORT: String(port), PAYMENTS_URL: `http://127.0.0.1:${payments.address().port}` };
  const child = spawn(process.execPath, [shop], { env });
  try {
    await waitFor("the shop responds", () => fetch(`http://127.0.0.1:${port}/checkout`, { method: "POST" }));
    assert.equal(charges.length, 1);
    completed++;
  } finally {
    child.kill();
    await once(child, "exit");
    payments.close();
  }
}

async function measure(name, action) {
  const [runsBefore, cpuBefore] = [completed, readCpuSeconds()];
  await action();
  const count = completed - runsBefore;
  console.log(`${name}: ${count} runs passed, ${(count / (readCpuSeconds() - cpuBefore)).toFixed(1)} per CPU-second`);
}

if (process.argv[2] === "determinism") {
  const replay = "7 reset,shop>payments#1/response0,200,50,0,rst delay,shop>payments#2/request1,POST,50,3000,";
  const hashes = new Set();
  for (let run = 0; run < runs; run++) hashes.add((await simulate(simulated, { ...options, replay })).traceHash);
  console.log(`Traces in ${runs} runs: ${[...hashes].join(", ")}`);
} else {
  await measure("Simulated", () => simulate(simulated, { ...options, seeds: runs }));
  await measure("Real", async () => {
    for (let run = 0; run < 10; run++) await real();
  });
}
