/** The settings that fix each client. After changing a row, confirm it with tools/confirm-client-settings.ts. */
import type { ClientSettings } from "./client-settings.ts";
import { tcpClients } from "./tcp-clients.ts";

const httpClients: readonly ClientSettings[] = [
  {
    id: "fetch",
    name: "fetch",
    language: "node",
    agent: /^(node|undici)$/,
    fixes: [{ checks: ["timeout", "slow-body"], setting: "Pass `signal: AbortSignal.timeout(1000)`." }],
  },
  {
    id: "axios",
    name: "axios",
    language: "node",
    agent: /^axios\//,
    fixes: [{ checks: ["timeout", "slow-body"], setting: "Pass `signal: AbortSignal.timeout(1000)`." }],
  },
  {
    id: "got",
    name: "got",
    language: "node",
    agent: /^got\b/,
    fixes: [
      {
        checks: ["timeout", "slow-body"],
        setting: "Pass `signal: AbortSignal.timeout(1000)`, which covers retries too.",
      },
    ],
  },
  {
    id: "openai-node",
    name: "the OpenAI SDK",
    language: "node",
    agent: /^OpenAI\/JS/,
    fixes: [
      {
        checks: ["timeout", "slow-body"],
        setting: "Pass `{ signal: AbortSignal.timeout(1000) }` as the call's last argument.",
      },
      { checks: ["budget", "lost-reply"], setting: "Set `maxRetries: 0`." },
    ],
  },
  {
    id: "stripe-node",
    name: "the Stripe SDK",
    language: "node",
    agent: /^Stripe\/.*NodeBindings/,
    fixes: [
      {
        checks: ["timeout", "slow-body"],
        setting:
          "Set `timeout: 1000`, `maxNetworkRetries: 0`, and `httpClient: Stripe.createFetchHttpClient((url, init) => fetch(url, { ...init, signal: AbortSignal.timeout(1000) }))`.",
      },
      { checks: ["budget"], setting: "Set `maxNetworkRetries: 0`." },
      { checks: ["repeat"], setting: "Pass your caller's key as `{ idempotencyKey }` in the call's last argument." },
    ],
  },
  {
    id: "aws-sdk-js",
    name: "the AWS SDK",
    language: "node",
    agent: /^aws-sdk-js\/3/,
    fixes: [
      { checks: ["timeout", "slow-body"], setting: "Pass `{ abortSignal: AbortSignal.timeout(1000) }` to `send`." },
    ],
  },
  {
    id: "openid-client",
    name: "openid-client",
    language: "node",
    agent: /^openid-client\//,
    fixes: [{ checks: ["timeout", "slow-body"], setting: "Set the configuration's `timeout = 1`, in seconds." }],
  },
  {
    id: "requests",
    name: "Requests",
    language: "python",
    agent: /^python-requests\//,
    fixes: [{ checks: ["timeout"], setting: "Pass `timeout=1` to every call." }],
  },
  {
    id: "httpx",
    name: "HTTPX",
    language: "python",
    agent: /^python-httpx\//,
    fixes: [
      {
        checks: ["timeout", "slow-body"],
        setting: "Use `AsyncClient`, and wrap the call in `async with asyncio.timeout(1)`.",
      },
    ],
  },
  {
    id: "aiohttp",
    name: "aiohttp",
    language: "python",
    agent: /\baiohttp\//,
    fixes: [
      { checks: ["timeout", "slow-body"], setting: "Set `timeout=aiohttp.ClientTimeout(total=1)` on the session." },
    ],
  },
  {
    id: "net-http",
    name: "net/http",
    language: "go",
    agent: /^Go-http-client\//,
    fixes: [
      { checks: ["timeout", "slow-body"], setting: "Use `&http.Client{Timeout: time.Second}`." },
      {
        checks: ["half-open"],
        setting:
          "A timeout doesn't close an HTTP/2 connection. Also set the transport's `HTTP2` to `&http.HTTP2Config{SendPingTimeout: time.Second, PingTimeout: time.Second}`.",
      },
    ],
  },
  {
    id: "java-http",
    name: "java.net.http",
    language: "java",
    agent: /^Java-http-client\//,
    fixes: [
      {
        checks: ["timeout", "slow-body"],
        setting: "Use `sendAsync(…).get(1, SECONDS)`, and cancel the future if that times out.",
      },
    ],
  },
  {
    id: "okhttp",
    name: "OkHttp",
    language: "java",
    agent: /^okhttp\//,
    fixes: [
      { checks: ["timeout", "slow-body"], setting: "Set `callTimeout(Duration.ofSeconds(1))` on the builder." },
      { checks: ["lost-reply"], setting: "Set `retryOnConnectionFailure(false)` on the builder." },
    ],
  },
  {
    id: "apache-http",
    name: "Apache HttpClient",
    language: "java",
    agent: /^Apache-HttpClient\/5/,
    fixes: [{ checks: ["timeout"], setting: "Set `setResponseTimeout(1, SECONDS)` in the `RequestConfig`." }],
  },
];

export const clientSettings: readonly ClientSettings[] = [...httpClients, ...tcpClients];
