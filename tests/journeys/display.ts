import { readFileSync } from "node:fs";
import { join } from "node:path";
import { crc32, deflateSync } from "node:zlib";
import type { Supervisor } from "@fieldbook/processes";

export interface Display {
  /** The value for `DISPLAY`. */
  readonly name: string;
  /** Returns a PNG of the whole screen. */
  capture(): Buffer;
}

const [width, height] = [1280, 900];

function encodeUint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

function encodeChunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([encodeUint32(data.length), body, encodeUint32(crc32(body))]);
}

/** Converts Xvfb's frame buffer, which ends with four bytes per pixel: blue, green, red, and padding. */
function encodePng(frameBuffer: Buffer): Buffer {
  const pixels = frameBuffer.subarray(-4 * width * height);
  // Each row starts with its filter type, which is 0.
  const rows = Buffer.alloc(height * (1 + 3 * width));
  for (let pixel = 0; pixel < width * height; pixel += 1)
    rows.writeUIntBE(pixels.readUIntLE(4 * pixel, 3), 3 * pixel + Math.floor(pixel / width) + 1, 3);
  const rgbFormat = Buffer.from([8, 2, 0, 0, 0]);
  return Buffer.concat([
    Buffer.from("89504e470d0a1a0a", "hex"),
    encodeChunk("IHDR", Buffer.concat([encodeUint32(width), encodeUint32(height), rgbFormat])),
    encodeChunk("IDAT", deflateSync(rows)),
    encodeChunk("IEND", Buffer.alloc(0)),
  ]);
}

/** Starts a virtual X display, for a browser that has no headless mode. */
export async function startDisplay(supervisor: Supervisor): Promise<Display> {
  const screen = ["-screen", "0", `${width}x${height}x24`, "-fbdir", supervisor.dir];
  // After SIGKILL, Xvfb would leave its socket behind.
  const xvfb = supervisor.start("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", ...screen], { killSignal: "SIGTERM" });
  const number = await xvfb.waitUntil("the display is ready", () => /^(\d+)\n/m.exec(xvfb.log())?.[1]);
  return { name: `:${number}`, capture: () => encodePng(readFileSync(join(supervisor.dir, "Xvfb_screen0"))) };
}
