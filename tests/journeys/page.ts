import { waitFor } from "@fieldbook/processes";
import { timeoutMs } from "./driver.ts";
import type { Driver } from "./driver.ts";

/** WebDriver's code points for keys that aren't characters. */
export const keys = { control: "\uE009", enter: "\uE006", home: "\uE011", end: "\uE010", right: "\uE014" } as const;

export const wide = { width: 1280, height: 800 };
export const narrow = { width: 390, height: 664 };

/** Runs in the page. Returns the text of each visible match. */
function readTexts(selector: string): string[] {
  return [...document.querySelectorAll(selector)]
    .filter((element) => element.checkVisibility({ visibilityProperty: true }))
    .map((element) => element.textContent.replaceAll(/\s+/g, " ").trim());
}

/** Runs in the page. Scrolls to a control and returns a point on it, once it's enabled, still, and not covered. */
async function findPoint(selector: string, text: string, across: number): Promise<{ x: number; y: number }> {
  const element = [...document.querySelectorAll(selector)].find(
    (match) => match.checkVisibility() && !match.matches(":disabled") && match.textContent.includes(text),
  );
  if (element === undefined) throw new Error("It's missing, hidden, or disabled.");
  const measure = (): { x: number; y: number } => {
    const { left, top, width, height } = element.getBoundingClientRect();
    return { x: Math.round(left + width * across), y: Math.round(top + height / 2) };
  };
  const before = measure();
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const { x, y } = measure();
  if (x !== before.x || y !== before.y) throw new Error("It's moving.");
  const hit = document.elementFromPoint(x, y);
  if (element.contains(hit)) return { x, y };
  element.scrollIntoView({ block: "center" });
  throw new Error(hit === null ? "It's off screen." : `It's covered by ${hit.outerHTML.slice(0, 80)}.`);
}

/** The site in a browser, used with real mouse and keyboard events. */
export class Page {
  readonly #driver: Driver;
  readonly #siteUrl: string;

  constructor(driver: Driver, siteUrl: string) {
    this.#driver = driver;
    this.#siteUrl = siteUrl;
  }

  async open(path: string): Promise<void> {
    await this.waitForImports();
    await this.#driver.navigate(this.#siteUrl + path);
    // Firefox doesn't log a failed request as a console error.
    await this.evaluate(() => {
      const onEntries = (list: PerformanceObserverEntryList): void => {
        for (const { name, responseStatus } of list.getEntries() as PerformanceResourceTiming[])
          if (responseStatus >= 400) console.error(`${name} returned ${responseStatus}`);
      };
      new PerformanceObserver(onEntries).observe({ type: "resource", buffered: true });
    });
  }

  async back(): Promise<void> {
    await this.waitForImports();
    await this.#driver.back();
  }

  /** Returns the viewport's actual width. */
  async resize({ width, height }: typeof wide): Promise<number> {
    await this.#driver.resize(width, height);
    // A window's minimum width has to be within the site's phone layout.
    const isResized = (actual: number): boolean => actual >= width && actual <= Math.max(width, 480);
    return this.waitUntil(`the viewport is ${width} px wide`, async () => {
      const actual = await this.evaluate(() => innerWidth);
      return isResized(actual) && actual;
    });
  }

  /** Runs a function in the page. It can't use outside variables, and its arguments and result have to be JSON. */
  async evaluate<Args extends readonly unknown[], Result>(
    action: (...args: Args) => Result | Promise<Result>,
    ...args: Args
  ): Promise<Result> {
    const call = `(async () => JSON.stringify({ value: await (${String(action)})(...${JSON.stringify(args)}) }))()`;
    return (JSON.parse(await this.#driver.evaluate(call)) as { readonly value: Result }).value;
  }

  waitUntil<Value>(condition: string, check: () => Promise<Value | false | undefined>): Promise<Value> {
    return waitFor(condition, check, { timeoutMs, intervalMs: 150 });
  }

  /** Waits for a visible element whose text matches, and returns that text. */
  read(selector: string, pattern = /\S/): Promise<string> {
    return this.waitUntil(`${selector} matches ${String(pattern)}`, async () => {
      const texts = await this.evaluate(readTexts, selector);
      const match = texts.find((text) => pattern.test(text));
      if (match === undefined) throw new Error(`Found ${JSON.stringify(texts).slice(0, 300)}.`);
      return match;
    });
  }

  /**
   * Waits for the page's lazy imports. Leaving the page would cancel them, which browsers log as an error. If an import
   * only starts after a response from a worker or the server, the journey has to wait for its result instead.
   */
  async waitForImports(): Promise<void> {
    await this.waitUntil("the page's imports finish", () =>
      this.evaluate(() => !document.documentElement.hasAttribute("data-importing")),
    );
  }

  /** Waits for a chapter's discussion, whose import only starts once the server has responded. */
  async waitForDiscussion(): Promise<void> {
    // A static site has no discussion, so its heading is enough.
    await this.read(".threads-footer, [data-static-root] h1");
  }

  scrollTo(selector: string, block: ScrollLogicalPosition = "center"): Promise<void> {
    return this.evaluate(
      (target, at) => document.querySelector(target)!.scrollIntoView({ block: at }),
      selector,
      block,
    );
  }

  /**
   * Clicks the first visible match that contains `text`.
   *
   * @param across Where to click, from 0 at the left edge to 1 at the right.
   */
  async click(selector: string, text = "", across = 0.5): Promise<void> {
    const point = await this.waitUntil(`${selector} "${text}" can be clicked`, () =>
      this.evaluate(findPoint, selector, text, across),
    );
    const actions = [
      { type: "pointerMove", ...point },
      { type: "pointerDown", button: 0 },
      { type: "pointerUp", button: 0 },
    ];
    await this.#driver.perform({ type: "pointer", id: "mouse", actions });
  }

  /** Presses keys together. */
  async press(...chord: readonly string[]): Promise<void> {
    const down = chord.map((value) => ({ type: "keyDown", value }));
    const up = chord.toReversed().map((value) => ({ type: "keyUp", value }));
    await this.#driver.perform({ type: "key", id: "keyboard", actions: [...down, ...up] });
  }

  async type(text: string): Promise<void> {
    for (const key of text) await this.press(key);
  }

  /**
   * Returns the console errors since the last call. It logs one itself and waits for it, which flushes the others and
   * proves that the console is being read.
   */
  async takeErrors(): Promise<readonly string[]> {
    const marker = "End of the journey";
    const errors: string[] = [];
    await this.evaluate((text) => console.error(text), marker);
    await waitFor("the browser reports its console", () => {
      errors.push(...this.#driver.takeErrors());
      return errors.some((error) => error.includes(marker));
    });
    return errors.filter((error) => !error.includes(marker));
  }
}
