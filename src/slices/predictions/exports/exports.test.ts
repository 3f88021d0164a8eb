/** Exports and consent. `npm run prove -- mlflow` reads a file with pyarrow. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { parquetReadObjects } from "hyparquet";
import { systemRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { personToken } from "#kernel/testing.ts";
import { personErasureBegun } from "../../identity/api.ts";
import { identitySlice } from "../../identity/slice.ts";
import { studentIds } from "../fixtures.ts";
import { openPredictions } from "../testing.ts";

const slices = [identitySlice({ coursesTaughtBy: async () => [] })];
const students = studentIds(14);
const seminar = studentIds(3, "seminar");

eachEngine("exports of features", (engine) => {
  async function open(t: Parameters<typeof openPredictions>[0]) {
    const school = await openPredictions(t, engine, { slices });
    const { kernel, admin, clock, addExamples, attempt } = school;
    addExamples({ studentIds: students, at: clock.now(), each: 2 });
    addExamples({ studentIds: seminar, at: clock.now(), each: 2, courseId: "seminar" });
    const consent = (id: string, isGiven: boolean) =>
      attempt("consent.setChoice", { purpose: "research", isGiven }, personToken(id, "student"));
    for (const id of [...students.slice(0, 11), ...seminar]) await consent(id, true);
    const start = (kind: string) =>
      kernel.must<{ exportId: string }>(admin, "predictions.exportFeatures", {
        model: "passing",
        kind,
        purpose: "A study",
      });
    async function download(input: { exportId: string }) {
      await kernel.kernel.settle();
      const { sha256 } = await kernel.must<FileReference>(admin, "predictions.downloadFeatures", input);
      const bytes = await readFile(await kernel.kernel.services.blobs.localPath(sha256));
      assert(!/student-\d|course-1|seminar/.test(bytes.toString("latin1")), "the file has no ids");
      const rows = await parquetReadObjects({ file: new Uint8Array(bytes).buffer });
      return { rows, students: new Set(rows.map(({ student }) => student)) };
    }
    return { ...school, consent, start, download };
  }

  test("research only includes students who consent, under new pseudonyms, without small courses", async (t) => {
    const { kernel, admin, optedOut, start, download } = await open(t);
    optedOut.add("student-0");
    const research = await download(await start("research"));
    assert.equal(research.students.size, 10);
    assert.deepEqual(Object.keys(research.rows[0] ?? {}), [
      ...["student", "course", "key", "week", "sequence", "outcome"],
      ...["feature_effort", "feature_const"],
    ]);
    assert.equal(research.rows[0]?.week.getUTCDay(), 1);
    const training = await download(await start("training"));
    assert.equal(training.students.size, 13);
    assert(![...research.students].some((student) => training.students.has(student)));
    const { exports } = await kernel.must<{ exports: { suppressedCount: number }[] }>(
      admin,
      "predictions.listFeatureExports",
      {},
    );
    assert.deepEqual(
      exports.map(({ suppressedCount }) => suppressedCount),
      [6, 6],
    );
  });

  test("erasing someone stops the research exports that may have them", async (t) => {
    const { kernel, store, clock, start, download, attempt } = await open(t);
    const finished = await start("research");
    await download(finished);
    const steps = stepsOf({ store, clock, random: systemRandom });
    await steps.write(async ({ emit }) => emit(personErasureBegun, { erasureId: "any" }));
    await kernel.kernel.settle();
    assert.equal(await attempt("predictions.downloadFeatures", finished), "no_file");
  });

  test("withdrawing consent stops finished and unfinished exports, and files expire", async (t) => {
    const { kernel, clock, consent, start, download, attempt } = await open(t);
    const finished = await start("research");
    await download(finished);
    assert.equal(
      await attempt("predictions.downloadFeatures", finished, personToken("other", "admin")),
      "not_found",
    );
    clock.advance(1);
    await consent("student-13", true);
    await consent("student-13", false);
    assert.equal(await attempt("predictions.downloadFeatures", finished), "done", "they weren't in it");

    const unfinished = await start("research");
    await consent("student-1", false);
    await kernel.kernel.settle();
    for (const each of [finished, unfinished])
      assert.equal(await attempt("predictions.downloadFeatures", each), "no_file");
    const next = await start("research");
    assert.equal((await download(next)).students.size, 10);
    clock.advance(dayMs);
    assert.equal(await attempt("predictions.downloadFeatures", next), "no_file");

    await consent("student-2", false);
    await assert.rejects(download(await start("research")), /No course had enough students/);
  });
});
