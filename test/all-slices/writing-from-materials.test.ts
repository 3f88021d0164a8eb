/** Jobs read materials as Lyceum itself. No slice that limits what people read may take it for a person. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { buildCourse } from "#slices/courses/fixtures.ts";
import { instructorOf } from "#slices/slides/testing.ts";

test("slides are written from a material in a school with all slices", async (t) => {
  const school = await openTestKernel({ slices });
  t.after(() => school.close());
  const { addPage, writeDeck, call } = instructorOf(await buildCourse(school));
  const materialId = await addPage("Tides", "A **tide** is the daily rise and fall of the sea.", true);
  const deckId = await writeDeck({ title: "The sea", materialIds: [materialId] });
  const { slides } = await call("slides.getDeck", { deckId });
  assert.deepEqual(
    slides.map(({ title }) => title),
    ["The sea", "Tides"],
  );
});
