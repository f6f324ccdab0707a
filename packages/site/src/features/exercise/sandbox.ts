/**
 * Runs the reader's code in a worker with an opaque origin and a CSP that allows nothing. The frame has no URL, so it
 * needs no server support and works offline.
 */

/** The site's CSP includes this script's hash, and a test checks that they match. */
const bootstrap = `if(origin==="null"){let w;onmessage=({data:d})=>{w?.terminate();if(d===0)return;const t=m=>parent.postMessage(m,"*");w=new Worker("data:text/javascript;charset=utf-8,"+encodeURIComponent(d.text));w.onmessage=e=>t(e.data);w.onerror=e=>{e.preventDefault();t({kind:"thrown",message:e.message,line:e.lineno})};w.postMessage(d.ask)};parent.postMessage(0,"*")}`;

const frameHtml = `<!doctype html><meta http-equiv="Content-Security-Policy" content="default-src 'none';script-src 'unsafe-inline';worker-src data:"><script>${bootstrap}</script>`;

/** The startup timeout for the frame and worker, in ms. */
const startupTimeout = 10_000;
/** How long a worker can go without a heartbeat once it has started, in ms. */
const heartbeatTimeout = 3_000;
/** Slow machines need longer, so the heartbeat timeout scales with the worker's startup time by this factor. */
const startupMultiplier = 10;

let frame: Promise<Window> | undefined;

async function openFrame(): Promise<Window> {
  const element = document.createElement("iframe");
  element.setAttribute("sandbox", "allow-scripts");
  element.title = "Runs your code";
  element.hidden = true;
  element.srcdoc = frameHtml;
  const ready = new Promise<Window>((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error("This browser couldn't start the sandbox for your code.")),
      startupTimeout,
    );
    addEventListener("message", function onMessage({ source, data }: MessageEvent<unknown>) {
      if (source === null || source !== element.contentWindow || data !== 0) return;
      clearTimeout(timer);
      removeEventListener("message", onMessage);
      resolve(element.contentWindow);
    });
  });
  document.body.append(element);
  return ready;
}

/**
 * Runs a script in its own worker, until it's finished or stops responding.
 *
 * @param request The first message to send to the script.
 * @param onMessage Called with each response until it returns true.
 */
export async function runIsolated(
  script: string,
  request: unknown,
  onMessage: (response: unknown) => boolean,
): Promise<void> {
  frame ??= openFrame();
  // Allow another attempt after a failure.
  frame.catch(() => (frame = undefined));
  const target = await frame;
  return new Promise((resolve) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const startedAt = performance.now();
    let timeout: number | undefined;
    const end = (): void => {
      clearTimeout(timer);
      removeEventListener("message", listen);
      target.postMessage(0, "*");
      resolve();
    };
    const wait = (time: number): void => {
      clearTimeout(timer);
      timer = setTimeout(end, time);
    };
    const listen = ({ source, data }: MessageEvent<unknown>): void => {
      if (source !== target) return;
      timeout ??= Math.min(
        startupTimeout,
        Math.max(heartbeatTimeout, startupMultiplier * (performance.now() - startedAt)),
      );
      wait(timeout);
      if (onMessage(data)) end();
    };
    addEventListener("message", listen);
    wait(startupTimeout);
    target.postMessage({ text: script, ask: request }, "*");
  });
}
