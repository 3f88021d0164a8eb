/** Grades that 0.4 got wrong stay as they were after the update, until someone decides. `interrupted.test.ts` compares all the others. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import type { JsonObject } from "#base/json.ts";
import { acceptCorrections } from "../accept-corrections.ts";
import { afterUpdate, unpack } from "../kept-school.ts";
import type { KeptTerm } from "../term/kept-term.ts";
import { gradedTermZip } from "./readings.ts";

test("a grade from 0.4 is kept until its work is graded again, or an instructor accepts the new one", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-kept-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const kept = await unpack<KeptTerm>(gradedTermZip, folder);
  await afterUpdate(folder, kept.now, async (school) => {
    const call = <Name extends OperationName>(name: Name, input: InputOf<Name>) =>
      school.call<OutputOf<Name>>(kept.people.grace?.token ?? "", name, input as JsonObject);
    const outdated = [];
    for (const { courseId } of kept.courses)
      for (const { assignmentId } of (await call("assignments.listAssignments", { courseId, limit: 100 }))
        .items) {
        const { items, version } = await call("assignments.previewLateDeductions", { assignmentId });
        outdated.push(...items.map((change) => ({ ...change, assignmentId, version })));
      }
    const [regraded] = outdated;
    const recalculated = outdated.find(({ assignmentId }) => assignmentId !== regraded?.assignmentId);
    assert(regraded && recalculated, "two assignments have kept grades");
    const opened = async ({ submissionId }: typeof regraded) =>
      (await call("assignments.getSubmission", { submissionId })).work;

    const { submissionId, version, grade } = await opened(regraded);
    assert.equal(grade?.points, regraded.pointsBefore);
    await call("assignments.gradeSubmission", { submissionId, version, points: grade.rawPoints });
    assert.equal((await opened(regraded)).grade?.points, regraded.points);

    assert.equal((await opened(recalculated)).grade?.points, recalculated.pointsBefore);
    await call("assignments.recalculateLateDeductions", {
      assignmentId: recalculated.assignmentId,
      version: recalculated.version,
    });
    assert.equal((await opened(recalculated)).grade?.points, recalculated.points);

    const reasons = new Set(Object.values(await acceptCorrections(school, kept)).flat());
    assert.deepEqual([...reasons].sort(), ["deduction", "enrollment", "late_days", "review", "team"]);
  });
});
