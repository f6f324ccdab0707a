import { runProgram, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { testClient } from "./retrying-client.fixture.ts";
import type { Client, ClientResult } from "./retrying-client.fixture.ts";
import { testTruncatedRejection } from "./timeouts-retries-idempotency.retry-after.fixture.ts";

const shop = `package main

import (
    "context"
    "encoding/json"
    "fmt"
    "os"
    "shop/pay"
    "time"
)

func main() {
    var options struct {
        Payments              int
        Key                   string
        Expired, Empty        bool
        Timeout, TotalTimeout time.Duration
    }
    if err := json.Unmarshal([]byte(os.Args[2]), &options); err != nil {
        panic(err)
    }
    service := pay.NewService()
    if options.Timeout > 0 {
        service.Timeout = options.Timeout * time.Millisecond
    }
    if options.TotalTimeout > 0 {
        service.TotalTimeout = options.TotalTimeout * time.Millisecond
    }
    ctx := context.Background()
    if options.Expired {
        expired, cancel := context.WithTimeout(ctx, 0)
        defer cancel()
        ctx = expired
    }
    body := []byte("{}")
    if options.Empty {
        body = nil
    }
    statuses := []int{}
    for order := 0; order < options.Payments; order++ {
        key := options.Key
        if key != "" {
            key += fmt.Sprint(order)
        }
        status, _, _ := pay.Send(ctx, service, os.Args[1], key, body)
        statuses = append(statuses, status)
    }
    result := map[string]any{"statuses": statuses, "requests": service.Requests.Load(),
        "attempts": service.Attempts.Load(), "failures": service.Failures.Load()}
    json.NewEncoder(os.Stdout).Encode(result)
}
`;

/** Builds a shop with this version of the client. */
async function build(dir: string, text: string): Promise<Client> {
  mkdirSync(join(dir, "pay"), { recursive: true });
  writeFileSync(join(dir, "go.mod"), "module shop\n\ngo 1.21\n");
  writeFileSync(join(dir, "main.go"), shop);
  writeFileSync(join(dir, "pay", "send.go"), text);
  // The first build also compiles the standard library.
  const options = { cwd: dir, env: { CGO_ENABLED: "0", GOTOOLCHAIN: "local" }, timeout: 280 };
  const { exitCode, stderr } = await runProgram("go", ["build", "-o", "shop", "."], options);
  if (exitCode !== 0) throw new Error(stderr);
  return async (url, policy) => {
    const { stdout } = await runProgram(join(dir, "shop"), [url, JSON.stringify(policy)]);
    return JSON.parse(stdout) as ClientResult;
  };
}

async function countsEmptyRequests(client: Client): Promise<string> {
  const keys: unknown[] = [];
  const server = createServer((request, response) => {
    if (keys.push(request.headers["idempotency-key"]) === 2) response.destroy();
    else response.end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  try {
    const options = { payments: 2, key: "order", empty: true, timeout: 30_000, totalTimeout: 50_000 };
    const { attempts } = await client(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, options);
    assert.deepEqual(keys, ["order0", "order1", "order1"]);
    assert.equal(attempts, 3, "net/http sends an attempt that isn't counted");
    return "the client counts every attempt that the service receives";
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

export default trial({
  tools: ["go"],
  async run(context) {
    const { dir, blocks } = context;
    const text = blocks["send.go"]!;
    const client = await build(join(dir, "original"), text);
    await testClient(context, {
      client,
      withoutBudget: await build(join(dir, "unlimited"), text.replace("s.tokens+tokens < 0", "false")),
    });
    await testTruncatedRejection(context, client);
    await context.testCase("the body is empty, and the service drops a reused connection", () =>
      countsEmptyRequests(client),
    );
    await context.testCase("the caller's deadline has already passed", async () => {
      const options = { payments: 1, key: "order", expired: true };
      const { statuses, failures } = await client("data:,", options);
      assert.deepEqual([statuses, failures], [[0], 0]);
      return "the call fails, and the alert doesn't blame the service";
    });
  },
});
