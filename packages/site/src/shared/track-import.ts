let pendingCount = 0;

function changePendingCount(change: number): void {
  pendingCount += change;
  document.documentElement.toggleAttribute("data-importing", pendingCount > 0);
}

/**
 * Waits for a lazy import. Wrap every `import()` in a page with it.
 *
 * WebKit cancels a page's imports when the reader leaves, but still puts the page in its back/forward cache. Back would
 * then show a page whose figures or discussion never load, so a page that's missing a module is reloaded instead.
 *
 * The root element has `data-importing` while an import is pending.
 */
export async function trackImport<Module>(importing: Promise<Module>): Promise<Module> {
  const reloadIfRestored = ({ persisted }: PageTransitionEvent): void => {
    if (persisted) location.reload();
  };
  addEventListener("pageshow", reloadIfRestored);
  changePendingCount(1);
  try {
    const module = await importing;
    // A canceled import either rejects or never settles, so only success removes the listener.
    removeEventListener("pageshow", reloadIfRestored);
    return module;
  } finally {
    changePendingCount(-1);
  }
}
