/**
 * Uploads `count` bad files to a course, one by one, with the real limits. Each must be read, or the instructor must be
 * told what to do. Prints a table of what happened to each.
 */

import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { pdfWith } from "#engines/documents/sample-pdfs.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { coursesSlice } from "#slices/courses/slice.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { languageModelsSlice } from "#slices/language-models/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import type { SearchResult } from "#slices/search/schema.ts";
import { searchSlice } from "#slices/search/slice.ts";
import { type BadFile, badFiles, scan } from "./bad-files/files.ts";
import type { ProofOptions } from "./run.ts";

export async function prove({ count, print }: ProofOptions): Promise<void> {
  const slices = [
    identitySlice({ coursesTaughtBy }),
    coursesSlice,
    activitiesSlice,
    languageModelsSlice,
    materialsSlice,
    searchSlice,
  ];
  const school = await openTestKernel({ slices });
  try {
    const built = await buildCourse(school);
    const wrong: string[] = [];
    print("| File | What happens | As expected |");
    print("|---|---|---|");
    for (const file of badFiles.slice(0, count)) {
      const { story, isRight } = await tryFile(built, file);
      print(`| ${file.about} | ${story} | ${isRight ? "yes" : "NO"} |`);
      if (!isRight) wrong.push(file.about);
    }
    assert.deepEqual(wrong, []);
    await overtakeScan(built);
    print("A PDF uploaded after a scan of 200 pages was found while the scan was still being read.");
  } finally {
    await school.close();
  }
}

async function tryFile(built: BuiltCourse, { name, make, outcome, finds }: BadFile) {
  const { materialId, refusal } = await upload(built, name, Buffer.from(await make()));
  // Twice, because a scan moves from one queue to the other.
  await built.test.kernel.settle();
  await built.test.kernel.settle();
  let story = refusal ?? (await stateOf(built, materialId));
  let isRight = outcome.test(story);
  for (const [word, expected] of Object.entries(finds)) {
    const place = await placeOf(built, materialId, word);
    story = `${story.replace(/\.$/, "")}; "${word}" ${place === null ? "not found" : "found"}${place ? ` at ${place}` : ""}`;
    isRight &&= place === expected;
  }
  return { story, isRight };
}

async function overtakeScan(built: BuiltCourse): Promise<void> {
  const { kernel, clock } = built.test;
  async function until(materialId: string, state: string): Promise<void> {
    for (let tries = 0; (await stateOf(built, materialId)) !== state; tries++) {
      assert(tries < 300, `the file never got to "${state}"`);
      clock.advance(2_000);
      await setTimeout(200);
    }
  }
  kernel.start();
  const long = await upload(
    built,
    "long.pdf",
    pdfWith("An astrolabe.", ...Array.from({ length: 200 }, () => scan)),
  );
  await until(long.materialId, "scanning");
  clock.advance(2_000);
  const short = await upload(built, "short.pdf", pdfWith("A sextant."));
  await until(short.materialId, "read");
  assert.equal(await placeOf(built, short.materialId, "sextant"), "page=1");
  assert.equal(await placeOf(built, long.materialId, "astrolabe"), "page=1");
  assert.equal(await stateOf(built, long.materialId), "scanning");
}

async function upload({ test, people, course }: BuiltCourse, name: string, bytes: Buffer) {
  const uploadId = await test.upload(`person:${people.instructor.id}`, name, bytes);
  const input = { courseId: course.courseId, title: name, published: true, uploadId };
  const result = await test.call(people.instructor.token, "materials.courseMaterialUpload", input);
  if ("failure" in result) return { materialId: "", refusal: `refused: ${result.failure.message}` };
  return { materialId: (result.output as { materialId: string }).materialId, refusal: null };
}

async function stateOf({ test, people, course }: BuiltCourse, materialId: string): Promise<string> {
  type States = { sources: { sourceId: string; state: string; problem: string | null }[] };
  const { sources } = await test.must<States>(people.instructor.token, "search.getCourseIndex", {
    courseId: course.courseId,
    kind: "material",
  });
  const { state, problem } = sources.find(({ sourceId }) => sourceId === materialId) ?? assert.fail();
  if (problem !== null) return `kept: ${problem}`;
  return state === "words" ? "read" : state;
}

async function placeOf(
  { test, people }: BuiltCourse,
  materialId: string,
  text: string,
): Promise<string | null> {
  const { items } = await test.must<{ items: SearchResult[] }>(people.student.token, "search.search", {
    text,
    limit: 20,
  });
  return items.find(({ sourceId }) => sourceId === materialId)?.places[0]?.place ?? null;
}
