/**
 * Numbers the lines of a picture, so that a model can name them. Models read such marks well, and estimate coordinates
 * badly (Yang and others, "Set-of-Mark Prompting", 2023).
 */
import type { Pixels } from "./bitmap.ts";

/** Five rows of three dots for each digit. The reader's process has no fonts. */
const digits = [
  "### #.# #.# #.# ###",
  ".#. ##. .#. .#. ###",
  "### ..# ### #.. ###",
  "### ..# ### ..# ###",
  "#.# #.# ### ..# ..#",
  "### #.. ### ..# ###",
  "### #.. ### #.# ###",
  "### ..# ..# .#. .#.",
  "### #.# ### #.# ###",
  "### #.# ### ..# ###",
].map((rows) => rows.split(" "));

/** The size of a dot in pixels. Where lines are close together, it's smaller, so that their numbers don't touch. */
const [dotMin, dotMax] = [2, 4];
const marginWidth = 15 * dotMax;
const red = [210, 0, 0];
const paleRed = [255, 185, 185];

/** Adds a margin on the left with the numbers from 1, and a faint rule above each line. `tops` are shares of the height. */
export function withLineNumbers(picture: Pixels, tops: readonly number[]): Pixels {
  const { height } = picture;
  const width = picture.width + marginWidth;
  const data = new Uint8Array(3 * width * height).fill(255);
  for (let y = 0; y < height; y++) {
    const row = picture.data.subarray(3 * y * picture.width, 3 * (y + 1) * picture.width);
    data.set(row, 3 * (y * width + marginWidth));
  }
  function paint(x: number, y: number, color: readonly number[]): void {
    const at = 3 * (y * width + x);
    // The page's own ink stays on top.
    if ((data[at + 1] ?? 0) > 200) data.set(color, at);
  }
  for (const [line, share] of tops.entries()) {
    const top = Math.round(share * height);
    const room = Math.round((tops[line + 1] ?? 1) * height) - top - 3;
    const dot = Math.min(dotMax, Math.max(dotMin, Math.floor(room / 5)));
    for (let x = 0; x < width; x++) paint(x, top, paleRed);
    for (const [place, digit] of [...String(line + 1)].entries())
      for (let y = 0; y < 5 * dot; y++)
        for (let x = 0; x < 3 * dot; x++)
          if (digits[Number(digit)]?.[Math.floor(y / dot)]?.[Math.floor(x / dot)] === "#")
            paint((1 + 4 * place) * dot + x, top + 3 + y, red);
  }
  return { width, height, data };
}
