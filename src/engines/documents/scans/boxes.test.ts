/** Which marks in the boxes of a choice question count, and which go to a person. */
import assert from "node:assert/strict";
import test from "node:test";
import { readBoxes } from "./boxes.ts";
import { type Box, mapBox, scaling } from "./geometry.ts";
import { eachPixel, type Pixels, sizeOf } from "./pixels.ts";

const point = 2;
const [width, height] = [100 * point, 100 * point];
const inPixels = (box: Box) => mapBox(scaling(point), box);
const boxes = [0, 1, 2].map((at) =>
  inPixels({ left: 20, top: 14 + 28 * at, right: 32, bottom: 26 + 28 * at }),
);

/** How light a spot is, or false where there is no ink. `x` and `y` are in points from the middle of a box. */
type Mark = (x: number, y: number) => number | false;

const within = (reach: number, x: number, y: number) => Math.max(Math.abs(x), Math.abs(y)) <= reach;
const none: Mark = () => false;
const filled =
  (reach = 6, shade = 40): Mark =>
  (x, y) =>
    within(reach, x, y) && shade;
const cross =
  (reach = 5, shade = 40): Mark =>
  (x, y) =>
    within(reach, x, y) && Math.abs(Math.abs(x) - Math.abs(y)) < 0.8 && shade;
const tick: Mark = (x, y) => x > -4 && x < 11 && Math.abs(y - 4 + Math.abs(x + 1)) < 0.8 && 40;
const line =
  (reach = 11): Mark =>
  (x, y) =>
    Math.abs(x) < reach && Math.abs(y) < 0.6 && 40;
/** Parallel strokes, 4 points apart. With a `slant` of 0, they're level. */
const hatching =
  (slant: number): Mark =>
  (x, y) =>
    within(6, x, y) && (y + slant * x + 42) % 4 < 0.9 && 40;
const slash: Mark = (x, y) => within(11, x, y) && Math.abs(x + y) < 0.8 && 40;
const both =
  (one: Mark, other: Mark): Mark =>
  (x, y) =>
    one(x, y) || other(x, y);
const outline =
  (stroke: number): Mark =>
  (x, y) =>
    within(6 + stroke, x, y) && !within(6 - stroke, x, y) && 20;

function drawn(markOf: (at: number) => Mark): Pixels {
  const page: Pixels = { data: new Uint8Array(width * height).fill(255), width, height, channels: 1 };
  for (const [at, { left, top }] of boxes.entries())
    eachPixel(page, sizeOf(page), (value, x, y) => {
      page.data[y * width + x] =
        markOf(at)((x + 0.5 - left) / point - 6, (y + 0.5 - top) / point - 6) || value;
    });
  return page;
}

const [blank, blurred] = [drawn(() => outline(0.4)), drawn(() => outline(1))];

function readingOf(...marks: Mark[]) {
  const scan = drawn((at) => both(outline(0.4), marks[at] ?? none));
  return readBoxes({ scan, blank, blurred, point }, boxes, sizeOf(scan));
}

/** The boxes that count, or null if a person has to look. */
function read(...marks: Mark[]): number[] | null {
  const { marked, isSure } = readingOf(...marks);
  return isSure ? marked : null;
}

test("crosses, ticks and filled boxes count, also if the pen runs over the edge", () => {
  for (const mark of [cross(), cross(11), tick, filled(), filled(7.5)]) {
    assert.deepEqual(read(mark), [0]);
    assert.deepEqual(read(mark, none, mark), [0, 2]);
  }
});

test("a box that is crossed out goes to a person, alone or among several", () => {
  for (const [mark, over] of [
    [filled(), cross(11)],
    [filled(), slash],
    [filled(), line()],
    [filled(), line(8.5)],
    [filled(), cross(8)],
    [cross(), line()],
    [cross(), line(8.5)],
    [cross(), hatching(0)],
    [cross(), hatching(0.3)],
    [cross(), hatching(1)],
    [tick, line(8.5)],
    [tick, hatching(-1)],
  ] as const) {
    assert.equal(read(both(mark, over)), null);
    assert.equal(read(mark, none, both(mark, over)), null);
  }
  // Alone, this one looks like a cross.
  assert.equal(
    read(
      tick,
      none,
      both(tick, (x, y) => slash(-x, y)),
    ),
    null,
  );
});

test("a box that was erased goes to a person", () => {
  assert.equal(read(filled(6, 205)), null);
  assert.equal(read(filled(), none, filled(6, 205)), null);
  assert.equal(read(cross(), none, cross(5, 205)), null);
});

test("a reading says how much of its fullest box is covered", () => {
  assert.equal(readingOf().coverage, 0);
  assert.ok(readingOf(cross()).coverage < 0.5);
  assert.equal(readingOf(cross(), filled()).coverage, 1);
});
