// A slow service that dies if its outside call fails.
import { createServer } from "node:http";
import { setTimeout } from "node:timers/promises";

async function pay() {
  await setTimeout(500);
  await fetch(`${process.env["STUB_URL"]}/charges`, { method: "POST", body: "{}" });
}

createServer((_request, response) => void pay().then(() => response.end("{}"))).listen(Number(process.env["PORT"]), "127.0.0.1");
