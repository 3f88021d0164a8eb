/** Presentations as PDFs. The converter is a stand-in here, and `npm run prove -- slides` runs LibreOffice. */

import assert from "node:assert/strict";
import { test } from "node:test";
import JSZip from "jszip";
import { minuteMs } from "#base/time-units.ts";
import { openParts } from "#engines/documents/documents/parts.ts";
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

test("the converter gets no links, drawings with links or embedded files, whatever they are named", async (t) => {
  const given: Buffer[] = [];
  const school = await openTestKernel({
    slices: [identitySlice({ coursesTaughtBy }), coursesSlice, activitiesSlice, materialsSlice],
    async convertSlides(file) {
      given.push(file);
      return pdfWith("Tides");
    },
  });
  t.after(school.close);
  const svg = '<svg xmlns="http://www.w3.org/2000/svg"><image href="file:///secret.png"/></svg>';
  const office = (inner: string) =>
    `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">${inner}</Relationships>`;
  const zip = await JSZip.loadAsync(await presentation(""));
  for (const [name, content] of Object.entries({
    "ppt/media/photo.png": Buffer.from("89504e470d0a1a0a", "hex"),
    "ppt/media/drawing.png": svg,
    "ppt/media/drawing.xml": office(svg),
    "ppt/_rels/linked.xml.rels": office('<Relationship Target="file:///secret.png" TargetMode="External"/>'),
    "content.xml": '<document xmlns="urn:oasis:names:tc:opendocument:xmlns:office:1.0" href="secret"/>',
  }))
    zip.file(name, content);
  const bytes = await zip.generateAsync({ type: "nodebuffer" });
  await buildMaterial(await buildCourse(school), { fileName: "tides.pptx", bytes });
  await school.kernel.settle();
  school.clock.advance(minuteMs);
  await school.kernel.settle();
  await school.kernel.settle();
  const parts = await openParts(given[0] ?? assert.fail("it's converted"));
  assert(parts.has("ppt/media/photo.png"));
  for (const name of parts.names()) assert.doesNotMatch((await parts.text(name)) ?? "", /secret/, name);
});
