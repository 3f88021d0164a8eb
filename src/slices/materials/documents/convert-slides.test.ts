/** Presentations as PDFs. The converter is a stand-in here, and `npm run prove -- slides` runs LibreOffice. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { minuteMs } from "#base/time-units.ts";
import { presentation } from "#engines/documents/sample-documents.ts";
import { pdfWith } from "#engines/documents/sample-pdfs.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { coursesTaughtBy } from "../../courses/api.ts";
import { buildCourse } from "../../courses/fixtures.ts";
import { coursesSlice } from "../../courses/slice.ts";
import { identitySlice } from "../../identity/slice.ts";
import { buildMaterial } from "../fixtures.ts";
import { materialsSlice } from "../slice.ts";

test("a presentation gets a PDF if its pages match its slides, and only its readers get that", async (t) => {
  const pdfs = [pdfWith("Tides"), pdfWith("One page", "too many")];
  const school = await openTestKernel({
    slices: [identitySlice({ coursesTaughtBy }), coursesSlice, activitiesSlice, materialsSlice],
    convertSlides: async () => pdfs.shift() ?? assert.fail("each file is converted once"),
  });
  t.after(school.close);
  const built = await buildCourse(school);
  async function converted(shapes: string) {
    const { materialId } = await buildMaterial(built, {
      fileName: "tides.pptx",
      bytes: await presentation(shapes),
    });
    await school.kernel.settle();
    school.clock.advance(minuteMs);
    // The schedule requests it, and the job runs after that.
    await school.kernel.settle();
    await school.kernel.settle();
    return (who: "instructor" | "student") =>
      school.call(built.people[who].token, "materials.getMaterialDocument", { materialId });
  }
  const draft = await converted("");
  assert.partialDeepStrictEqual(await draft("instructor"), { output: { slides: { numbers: [1] } } });
  assert.partialDeepStrictEqual(await draft("student"), { failure: { code: "not_found" } });
  const mismatched = await converted("<p:sp/>");
  assert.partialDeepStrictEqual(await mismatched("instructor"), { output: { state: "ready", slides: null } });
  assert.equal(pdfs.length, 0);
});
