/**
 * Makes three decks through the operations and jobs: from a chapter, of the hard cases, and of `count` slides. Each
 * PowerPoint file must be valid against the Office Open XML schemas. In LibreOffice and in our PDF, each word must be
 * inside a box of the layout. Files and pictures stay in `tmp/decks`.
 *
 * Needs Maven, xmllint, LibreOffice and Poppler. The sample needs none of them, and only checks the packages.
 */

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { PDFDocument } from "@cantoo/pdf-lib";
import JSZip from "jszip";
import { libreOffice } from "#engines/documents/slide-converter.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import { buildCourse } from "#slices/courses/fixtures.ts";
import { coursesSlice } from "#slices/courses/slice.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { type Slide, slidesMax } from "#slices/slides/content/slide.ts";
import { assertSoundPackage, hardSlides, sampleImage } from "#slices/slides/fixtures.ts";
import { measureImage } from "#slices/slides/images/measure-image.ts";
import { layOut } from "#slices/slides/layout/lay-out.ts";
import { inset, numberBox, type Page } from "#slices/slides/layout/page.ts";
import { instructorOf, slicesForSlides } from "#slices/slides/testing.ts";
import type { ProofOptions } from "./run.ts";
import {
  fetchSchemas,
  openInLibreOffice,
  requirePrograms,
  savePictures,
  validate,
  wordsOnPages,
} from "./slides/office.ts";

type Instructor = ReturnType<typeof instructorOf>;
const kept = join(import.meta.dirname, "../../tmp/decks");
const chapter = join(import.meta.dirname, "../../src/app/demo/content/sky/09-a-first-look-at-the-sky.md");
const sampleCount = 8;

export async function prove({ count, print }: ProofOptions): Promise<void> {
  const isSample = count <= sampleCount;
  if (!isSample) requirePrograms();
  rmSync(kept, { recursive: true, force: true });
  mkdirSync(kept, { recursive: true });
  const school = await openTestKernel({
    slices: [identitySlice({ coursesTaughtBy }), coursesSlice, activitiesSlice, ...slicesForSlides],
  });
  try {
    const instructor = instructorOf(await buildCourse(school));
    const { decks, images } = await makeDecks(instructor, Math.min(count, slidesMax));
    const schemas = isSample ? null : await fetchSchemas(join(school.folder, "schemas"));
    for (const [name, deckId] of Object.entries(isSample ? { hard: decks.hard } : decks)) {
      const slides = await slidesOf(instructor, deckId);
      const pages = slides.flatMap((slide) => layOut(slide, images).pages);
      print(
        `${name}: ${slides.length} slides on ${pages.length} pages, ${slides.flatMap(({ sources }) => sources).length} sources`,
      );
      const [pptx, pdf] = [join(kept, `${name}.pptx`), join(kept, `${name}.pdf`)];
      print(await timedExport(instructor, deckId, "pptx", pptx));
      print(await timedExport(instructor, deckId, "pdf", pdf));
      await assertSoundPackage(await JSZip.loadAsync(readFileSync(pptx)));
      if (schemas === null) continue;
      const converted = await libreOffice("soffice")(readFileSync(pptx), new AbortController().signal);
      assert.equal((await PDFDocument.load(converted)).getPageCount(), pages.length, "the tutor's pictures");
      const shown = Object.entries({ libreoffice: openInLibreOffice(pptx, school.folder), pdf });
      if (name !== "large") for (const [by, file] of shown) savePictures(file, join(kept, `${name}-${by}`));
      const { valid, wellFormed } = await validate(pptx, schemas, join(school.folder, name));
      print(`  ${valid} parts are valid; ${wellFormed} have no schema in POI and are well-formed`);
      for (const [by, file] of shown)
        print(`  ${by}: all ${countWordsInside(file, pages)} words are inside their boxes`);
    }
  } finally {
    await school.close();
  }
}

async function makeDecks({ addPage, writeDeck, call, upload }: Instructor, count: number) {
  const title = "A first look at the sky";
  const materialIds = [await addPage(title, readFileSync(chapter, "utf8"), true)];
  const outline = Array.from(
    { length: count },
    (_, at) =>
      `Night ${at + 1}\n${"- We watched the sky from the roof until the clouds came in from the west and hid the stars\n".repeat(1 + (at % 2))}`,
  ).join("");
  const decks = {
    chapter: await writeDeck({ title, materialIds }),
    hard: await writeDeck({ title: "Night", theme: "night" }),
    large: await writeDeck({ title: "A long log", outline, theme: "paper" }),
  };
  const image = readFileSync(sampleImage);
  const { imageId } = await call("slides.addDeckImage", {
    deckId: decks.hard,
    uploadId: await upload("orion.png", image),
  });
  for (const slide of hardSlides(imageId)) await call("slides.addSlide", { deckId: decks.hard, slide });
  return { decks, images: new Map([[imageId, await measureImage(image)]]) };
}

async function slidesOf(instructor: Instructor, deckId: string, cursor?: string): Promise<Slide[]> {
  const { items, nextCursor } = await instructor.call("slides.drawSlides", { deckId, cursor });
  return [
    ...items.map(({ slide }) => slide),
    ...(nextCursor === null ? [] : await slidesOf(instructor, deckId, nextCursor)),
  ];
}

async function timedExport(
  instructor: Instructor,
  deckId: string,
  format: "pptx" | "pdf",
  path: string,
): Promise<string> {
  const delay = monitorEventLoopDelay({ resolution: 5 });
  const began = performance.now();
  delay.enable();
  const { bytes, warnings } = await instructor.exportFile({ deckId, format });
  delay.disable();
  writeFileSync(path, bytes);
  const seconds = ((performance.now() - began) / 1_000).toFixed(1);
  return `  ${format}: ${Math.round(bytes.length / 1_000)} kB in ${seconds} s; longest pause of the node ${Math.round(delay.max / 1e6)} ms. ${warnings.join(" ")}`.trimEnd();
}

function countWordsInside(pdf: string, pages: readonly Page[]): number {
  const found = wordsOnPages(pdf);
  assert.equal(found.length, pages.length, `the number of pages in ${pdf}`);
  for (const [at, words] of found.entries()) {
    const blocks = pages[at]?.blocks.filter(({ kind }) => kind !== "shape") ?? [];
    const boxes = [numberBox, ...blocks.map(({ box }) => box)].map((box) => inset(box, -2, 0));
    const outside = words.filter(
      ({ left, right, y }) =>
        !boxes.some(
          (box) => left >= box.x && right <= box.x + box.width && y >= box.y && y <= box.y + box.height,
        ),
    );
    assert(words.length > 0, `page ${at + 1} of ${pdf} has no text`);
    assert(outside.length === 0, `page ${at + 1} of ${pdf} overflows: ${JSON.stringify(outside)}`);
  }
  return found.flat().length;
}
