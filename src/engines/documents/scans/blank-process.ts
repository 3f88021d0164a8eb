/** The process behind `measureBlank`. */
import { serveReader } from "../far-side.ts";
import { emptyBoxesAmong, shapesOf } from "./boxes.ts";
import { type Box, mapBox, scaling } from "./geometry.ts";
import { openPages } from "./open-pages.ts";
import { grayOf, imageOf } from "./pixels.ts";
import type { MeasuredPage } from "./scans.ts";

const union = (one: Box, other: Box): Box => ({
  left: Math.min(one.left, other.left),
  top: Math.min(one.top, other.top),
  right: Math.max(one.right, other.right),
  bottom: Math.max(one.bottom, other.bottom),
});

await serveReader(async function* (bytes): AsyncGenerator<MeasuredPage> {
  const pages = await openPages(bytes, "application/pdf");
  for (let index = 0; index < pages.count; index++) {
    const { pixels, width, height } = await pages.draw(index);
    const gray = await grayOf(imageOf(pixels));
    const point = pixels.width / width;
    const inPoints = (box: Box) => mapBox(scaling(1 / point), box);
    const shapes = shapesOf(gray);
    yield {
      width,
      height,
      ink: shapes.length === 0 ? null : inPoints(shapes.reduce(union)),
      boxes: emptyBoxesAmong(shapes, gray, point)
        .map(inPoints)
        .sort((one, other) =>
          Math.abs(one.top - other.top) < 3 ? one.left - other.left : one.top - other.top,
        ),
      png: await imageOf(pixels).png().toBuffer(),
    };
  }
});
