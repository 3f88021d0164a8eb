/** A navigation bar on slides isn't content. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Printed } from "../sample-pdfs.ts";
import { passagesOf } from "./sample-pages.ts";

const soils = ["Peat", "Sand", "Clay", "Loess"];

for (const [edge, x, y] of [
  ["left", 4, 60],
  ["right", 520, 60],
  ["top", 200, 10],
] as const)
  test(`a bar at the ${edge} is left out with its current part, and a small note stays`, async () => {
    const slide = (soil: string): Printed[] => [
      ...["Soil science", "Wet soils", `On ${soil}`, "Dry soils", "Methods"].map(
        (text, at): Printed => [x, y + 7 * at, text, 6],
      ),
      [80, 120, `${soil} covers a large part of the northern plain.`],
      [80, 160, `Photo of ${soil}.`, 6],
    ];
    assert.deepEqual(
      (await passagesOf(soils.map(slide))).map(({ markdown }) => markdown),
      soils.map((soil) => `${soil} covers a large part of the northern plain.\n\nPhoto of ${soil}.`),
    );
  });
