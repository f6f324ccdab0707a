// A request goes through a cluster worker, a forked process, and a thread. Only the thread calls an outside service.
import { fork } from "node:child_process";
import cluster from "node:cluster";
import { createSocket } from "node:dgram";
import { createServer } from "node:http";
import { availableParallelism } from "node:os";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";

if (!isMainThread) {
  parentPort.on("message", async (id) => parentPort.postMessage([id, (await fetch(workerData, { method: "POST" })).status]));
} else if (process.argv[2] === "helper") {
  // The bug: nothing listens for the thread's errors.
  const thread = new Worker(import.meta.filename, { workerData: "http://sms.example/" });
  thread.on("message", (result) => process.send(result));
  process.on("message", (id) => thread.postMessage(id));
} else if (cluster.isPrimary) {
  createServer((_request, response) => response.end("metrics")).listen(9464, "127.0.0.1");
  for (let count = 0; count < availableParallelism(); count++) cluster.fork();
  cluster.on("exit", () => cluster.fork());
} else {
  const responses = [];
  const metrics = createSocket("udp4");
  const helper = fork(import.meta.filename, ["helper"]).on("message", ([id, status]) => responses[id].writeHead(status).end());
  createServer((_request, response) => {
    metrics.send("requests:1|c", 8125, "127.0.0.1");
    helper.send(responses.push(response) - 1);
  }).listen(8080, "127.0.0.1");
}
