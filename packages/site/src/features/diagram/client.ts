/** Draws Mermaid code blocks. The library is 3 MB, so only pages with a diagram load it. */
import { make } from "../../shared/dom.ts";
import { siteUrl } from "../../shared/site-root.ts";

interface Mermaid {
  initialize(config: object): void;
  render(id: string, text: string): Promise<{ readonly svg: string }>;
}

const fontFamily = "Arial, Helvetica, sans-serif";

async function loadMermaid(): Promise<Mermaid> {
  const script = make("script", { src: siteUrl("/pages/_files/mermaid.js") });
  await new Promise((resolve, reject) => {
    script.addEventListener("load", resolve);
    script.addEventListener("error", () => reject(new Error("Mermaid didn't load.")));
    document.head.append(script);
  });
  const { mermaid } = globalThis as unknown as { readonly mermaid: Mermaid };
  mermaid.initialize({
    startOnLoad: false,
    securityLevel: "strict",
    suppressErrorRendering: true,
    theme: "neutral",
    // Labels are measured under the site's CSS reset, but drawn without it.
    themeCSS: "div * { margin: 0; }",
    fontFamily,
  });
  return mermaid;
}

let library: Promise<Mermaid> | undefined;
let count = 0;

/**
 * Mermaid measures its labels with a <style> element, which the CSP blocks. While it renders, it gets an inert element
 * instead, and the rules are applied through a constructed stylesheet, which the CSP allows.
 */
async function renderSvg(mermaid: Mermaid, text: string): Promise<string> {
  const sheet = new CSSStyleSheet();
  // oxlint-disable-next-line typescript/no-deprecated -- only its overload for obsolete tags is
  const create = document.createElement.bind(document);
  document.adoptedStyleSheets = [sheet];
  // oxlint-disable-next-line typescript/no-deprecated -- only its overload for obsolete tags is
  document.createElement = (name: string, options?: ElementCreationOptions) => {
    if (name !== "style") return create(name, options);
    const element = document.createElementNS("http://www.w3.org/2000/svg", "metadata") as unknown as HTMLElement;
    return Object.defineProperty(element, "innerHTML", {
      set(css: string) {
        element.textContent = css;
        sheet.replaceSync(css);
      },
    });
  };
  try {
    const { svg } = await mermaid.render(`diagram-${(count += 1)}`, text);
    return svg;
  } finally {
    Reflect.deleteProperty(document, "createElement");
    document.adoptedStyleSheets = [];
  }
}

/** The links in an image can't be clicked, so they're listed below it. */
const listLinks = (svg: Element): readonly HTMLElement[] =>
  [...svg.querySelectorAll("a")].flatMap((link) => {
    const href = link.getAttribute("href") ?? link.getAttribute("xlink:href") ?? "";
    return /^(?:https?:\/\/|[/#])/i.test(href) ? [make("a", { href }, link.textContent.trim() || href)] : [];
  });

/** Shows the diagram as an image. Its styles then apply despite the CSP, and nothing in it can run. */
async function draw(block: HTMLElement): Promise<void> {
  const code = block.querySelector("code")!;
  try {
    const svg = await renderSvg(await (library ??= loadMermaid()), code.textContent);
    const width = Math.ceil(Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)?.[1] ?? 600));
    // Labels are HTML, but an SVG image has to be XML.
    const parsed = new DOMParser().parseFromString(svg, "text/html").querySelector("svg")!;
    const xml = new XMLSerializer().serializeToString(parsed).replaceAll(/(?<=<\/?)metadata>/g, "style>");
    const image = make("img", {
      src: `data:image/svg+xml,${encodeURIComponent(xml)}`,
      width,
      alt: "Diagram. Its source follows.",
    });
    await image.decode();
    // A wide diagram scrolls instead of shrinking until it's unreadable.
    image.style.minWidth = `${Math.round(0.65 * width)}px`;
    block.prepend(image);
    code.classList.add("sr-only");
    block.dataset["drawn"] = "";
    const links = listLinks(parsed);
    if (links.length > 0) block.after(make("p", { class: "diagram-links" }, "Links in this diagram:", ...links));
  } catch (error) {
    const [reason] = (error instanceof Error ? error.message : String(error)).split(/:?\n/);
    block.after(make("p", { class: "diagram-error" }, `This diagram couldn’t be drawn. ${reason}`));
  }
}

for (const block of document.querySelectorAll<HTMLElement>("pre[data-diagram]")) await draw(block);
