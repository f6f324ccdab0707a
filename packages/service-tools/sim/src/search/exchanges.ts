// Reassembles a run's messages into requests and responses.
import type { Exchange, ExchangeResponse, Message, RunResult } from "../model.ts";
import { connectionOf } from "./message-shapes.ts";

const requestLine = /^([A-Z]+) (\S+) HTTP\/1\./;
const http2Preface = "PRI * HTTP/2.0";

const textOf = ({ segment }: Message): string => (typeof segment === "string" ? "" : segment.toString("latin1"));

const joinText = (messages: readonly Message[], isRequest: boolean): string =>
  messages.map((message) => (message.isRequest === isRequest ? textOf(message) : "")).join("");

function splitHead(text: string): [head: string, body: string] {
  const end = text.indexOf("\r\n\r\n");
  return end < 0 ? [text, ""] : [text.slice(0, end), text.slice(end + 4)];
}

function splitChunks(body: string): string[] {
  const chunks: string[] = [];
  const sizeLine = /([\da-f]+).*\r\n/iy;
  for (let match = sizeLine.exec(body); match !== null; match = sizeLine.exec(body)) {
    const end = sizeLine.lastIndex + Number.parseInt(match[1]!, 16);
    chunks.push(body.slice(sizeLine.lastIndex, end));
    sizeLine.lastIndex = end + 2;
  }
  return chunks;
}

function parseResponse(text: string): ExchangeResponse | undefined {
  const [head, body] = splitHead(text);
  const status = Number(/^HTTP\/1\.[01] (\d+)/.exec(head)?.[1]);
  if (Number.isNaN(status)) return undefined;
  if (status < 200 && status !== 101) return parseResponse(body);
  const headers = Object.fromEntries(
    head.matchAll(/^([\w-]+): *(.*)/gm).map(([, name, value]) => [name!.toLowerCase(), value!]),
  );
  const chunks = headers["transfer-encoding"] === undefined ? [body] : splitChunks(body);
  return { status, headers, chunks: chunks.map((chunk) => Buffer.from(chunk, "latin1")) };
}

/** In a protocol other than HTTP, each message from the server counts as a response. */
const readOtherProtocol = (messages: readonly Message[]): Exchange[] =>
  messages
    .filter(({ isRequest, segment }) => !isRequest && segment !== "fin")
    .map(({ from, to, phase, timeMicros, segment }) => {
      const response = typeof segment === "string" ? undefined : { headers: {}, chunks: [segment] };
      return { client: to, server: from, phase, timeMicros, response };
    });

/** Reads the messages from the start of one HTTP request to the start of the next. */
function readExchanges(messages: readonly Message[]): Exchange[] {
  const [head, body] = splitHead(joinText(messages, true));
  if (head.startsWith(http2Preface)) return [];
  const [, method, path] = requestLine.exec(head) ?? [];
  if (method === undefined || path === undefined) return readOtherProtocol(messages);
  const { from, to, phase, timeMicros } = messages[0]!;
  const response = parseResponse(joinText(messages, false));
  const exchange = { client: from, server: to, phase, timeMicros, request: { method, path, body }, response };
  return response?.status === 101 ? [exchange, ...readOtherProtocol(messages)] : [exchange];
}

/** Lists the requests from one host to another in order, except those to databases. */
export function listExchanges({ trace, http2Exchanges }: RunResult): Exchange[] {
  const groups: Message[][] = [];
  /** The latest group on each connection. */
  const latest = new Map<string, Message[]>();
  for (const message of trace) {
    if ("note" in message || message.protocol !== undefined) continue;
    let group = latest.get(connectionOf(message));
    if (group === undefined || (message.isRequest && requestLine.test(textOf(message)))) {
      group = [];
      groups.push(group);
      latest.set(connectionOf(message), group);
    }
    group.push(message);
  }
  return [...groups.flatMap(readExchanges), ...http2Exchanges]
    .filter(({ client, server }) => client !== server)
    .sort((a, b) => a.timeMicros - b.timeMicros);
}
