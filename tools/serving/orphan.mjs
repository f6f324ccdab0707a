const pollIntervalMs = 500;

/**
 * Calls back once if the npm process that runs this script exits. A signal to npm kills the intermediate shell, which
 * doesn't forward it. Outside npm this does nothing, because a program may be meant to outlive its shell.
 *
 * @param {() => void} callback
 * @param {{ env?: NodeJS.ProcessEnv }} [options]
 */
export function onNpmExit(callback, { env = process.env } = {}) {
  if (env["npm_lifecycle_event"] === undefined || process.platform === "win32") return;
  const timer = setInterval(() => {
    if (process.ppid === originalParent) return;
    clearInterval(timer);
    callback();
  }, pollIntervalMs);
  timer.unref();
}

/** Captured at startup, because the parent may exit during the install or build. */
const originalParent = process.ppid;
