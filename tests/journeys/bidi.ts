import { timeoutMs } from "./driver.ts";

type Message =
  | { readonly type: "success"; readonly id: number; readonly result: unknown }
  | { readonly type: "error"; readonly id: number; readonly error: string; readonly message: string }
  | { readonly type: "event"; readonly method: string; readonly params: unknown };

export type SendCommand = <Result = void>(method: string, params: object) => Promise<Result>;

/** Opens a WebDriver BiDi connection, which lasts until the browser exits. */
export async function connectBidi(
  url: string,
  onEvent: (method: string, params: unknown) => void,
): Promise<SendCommand> {
  const socket = new WebSocket(url);
  const pending = new Map<number, PromiseWithResolvers<unknown>>();
  let lastId = 0;
  socket.addEventListener("message", ({ data }: MessageEvent<string>) => {
    const message = JSON.parse(data) as Message;
    if (message.type === "event") onEvent(message.method, message.params);
    else if (message.type === "success") pending.get(message.id)?.resolve(message.result);
    else pending.get(message.id)?.reject(new Error(`${message.error}: ${message.message}`));
  });
  socket.addEventListener("close", () => {
    for (const { reject } of pending.values()) reject(new Error("The browser closed the connection."));
  });
  await new Promise((resolve, reject) => {
    socket.addEventListener("open", resolve);
    socket.addEventListener("error", () => reject(new Error(`Can't connect to the browser at ${url}.`)));
  });
  return async <Result>(method: string, params: object) => {
    if (socket.readyState !== WebSocket.OPEN) throw new Error("The browser closed the connection.");
    const id = (lastId += 1);
    const response = Promise.withResolvers<unknown>();
    const timer = setTimeout(() => response.reject(new Error(`The browser didn't respond to ${method}.`)), timeoutMs);
    pending.set(id, response);
    socket.send(JSON.stringify({ id, method, params }));
    try {
      return (await response.promise) as Result;
    } finally {
      clearTimeout(timer);
      pending.delete(id);
    }
  };
}
