import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import sharp from "sharp";
import { escapeText } from "../../drawing/figures/svg.ts";
import type { SceneFrame } from "../../drawing/scene/kind.ts";
import { reuseForClaim } from "../result-store/reuse-rendered.ts";
import { buildClaimPages } from "../pages/claim-pages.ts";
import type { ClaimPage } from "../pages/claim-pages.ts";
import { stillWidths } from "../../drawing/scene/player-markup.ts";
import type { SiteBook } from "../data/site-book.ts";
import { drawPreviewFrame } from "../sections/standalone-claim.ts";

/** The link preview size, in pixels. */
const size = { width: 1200, height: 630 } as const;
const margin = 80;
const backgroundColor = "#fdfcf9";
const textColor = "#1d1b18";
const mutedTextColor = "#5c574f";

const fonts = import.meta.resolve("dejavu-fonts-ttf/package.json");
const getFontPath = (name: string): string => fileURLToPath(new URL(`ttf/${name}.ttf`, fonts));

interface TextOptions {
  readonly font: string;
  readonly file: string;
  readonly color: string;
  /** Text is scaled to fit this height. Without it, the font sets the size. */
  readonly height?: number;
}

const createTextLayer = (text: string, { font, file, color, height }: TextOptions) => ({
  text: {
    text: `<span foreground="${color}">${escapeText(text)}</span>`,
    font,
    fontfile: getFontPath(file),
    width: size.width - 2 * margin,
    rgba: true,
    ...(height === undefined ? { dpi: 150 } : { height }),
  },
});

/** Renders the title and the labels of both sides as an image, with few colors to keep the file small. */
async function drawTitle({ title, labels, book }: ClaimPage): Promise<Buffer> {
  const small = { font: "DejaVu Sans 15", file: "DejaVuSans", color: mutedTextColor };
  const sides = createTextLayer(labels.join("  ·  "), { ...small, height: 70 });
  return sharp({ create: { ...size, channels: 3, background: backgroundColor } })
    .composite([
      {
        input: createTextLayer(title, {
          font: "DejaVu Serif Bold",
          file: "DejaVuSerif-Bold",
          color: textColor,
          height: 290,
        }),
        left: margin,
        top: margin,
      },
      { input: sides, left: margin, top: 410 },
      { input: createTextLayer(book, small), left: margin, top: 530 },
    ])
    .png({ palette: true, colours: 16, effort: 1, dither: 0 })
    .toBuffer();
}

/** Returns the scenes' stylesheet with the light theme's colors written out, because the rasterizer has no variables. */
function readSceneStyles(): string {
  const read = (name: string): string => readFileSync(new URL(`../../${name}`, import.meta.url), "utf8");
  const colors = read("shared/styles/tokens.css").matchAll(/(--[\w-]+): light-dark\((#\w+)/g);
  const values = new Map([...colors].map(([, name, color]) => [name, color]));
  return read("drawing/scene/picture.css")
    .replaceAll(/var\((--[\w-]+)\)/g, (_, name: string) => values.get(name) ?? "DejaVu Sans")
    .replaceAll("paint-order: stroke;", "stroke-opacity: 0;");
}

/** Renders the title above the scene's still frame. */
async function drawScene({ title }: ClaimPage, { svg, height }: SceneFrame): Promise<Buffer> {
  const top = 130;
  const picture =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width - 2 * margin}" height="${size.height - top - 20}" ` +
    `viewBox="-8 -4 ${stillWidths.wide + 16} ${height + 8}"><style>${readSceneStyles()}</style>` +
    `<g class="scene-svg">${svg}</g></svg>`;
  const heading = { font: "DejaVu Serif Bold", file: "DejaVuSerif-Bold", color: textColor, height: 84 };
  return sharp({ create: { ...size, channels: 3, background: backgroundColor } })
    .composite([
      { input: createTextLayer(title, heading), left: margin, top: 28 },
      { input: Buffer.from(picture), left: margin, top },
    ])
    .png({ palette: true, colours: 64, effort: 1, dither: 0 })
    .toBuffer();
}

/** Renders a link preview image for each claim, by path. */
export async function drawClaimPreviews(book: SiteBook): Promise<Readonly<Record<string, Uint8Array>>> {
  const images: Record<string, Uint8Array> = {};
  for (const [id, page] of buildClaimPages(book)) {
    images[`c/${id}.png`] = await reuseForClaim(page.claim, book, ["link preview", page], () => {
      const frame = drawPreviewFrame(page.claim, book);
      return frame === undefined ? drawTitle(page) : drawScene(page, frame);
    });
  }
  return images;
}
