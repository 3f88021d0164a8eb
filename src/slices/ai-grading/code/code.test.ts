import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { disguised, original, unrelated } from "#engines/code-similarity/testing.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { buildSubmission } from "#slices/assignments/fixtures.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { sendFile } from "#slices/materials/fixtures.ts";

let built: BuiltCourse;
before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
});
after(() => built.test.close());

const teach = <Name extends OperationName>(name: Name, input: InputOf<Name>) =>
  built.test.must<OutputOf<Name>>(built.people.instructor.token, name, input as JsonObject);

test("a copy in a notebook is shown without names, until it's replaced or turns out to be the starter code", async () => {
  const settings = {
    courseId: built.course.courseId,
    title: "Mean",
    pointsMax: 10,
    published: true,
    isAnonymous: true,
  };
  const assignment = await teach("assignments.createAssignment", settings);
  const { assignmentId } = assignment;
  const report = () => teach("ai-grading.getCodeSimilarity", { assignmentId });
  const compare = async () => {
    const { jobId } = await teach("ai-grading.compareCode", { assignmentId });
    assert.deepEqual(await teach("ai-grading.compareCode", { assignmentId }), { jobId });
    await built.test.kernel.settle();
    return report();
  };
  const notebook = JSON.stringify({ cells: [{ cell_type: "code", source: disguised }] });
  await buildSubmission(built, assignment, { fileName: "ada.py", text: original });
  await buildSubmission(built, assignment, { as: "classmate", fileName: "ben.ipynb", text: notebook });

  const { pairs, compared, isOutdated } = await compare();
  assert.deepEqual([pairs.map(({ share }) => share), compared, isOutdated], [[1], 2, false]);
  const { one, other } = present(pairs[0], "it has a pair");
  const asked = { assignmentId, submissionId: one.submissionId, otherId: other.submissionId };
  const { pair } = await teach("ai-grading.getCodePair", asked);
  assert.match(`${pair?.one.name} ${pair?.other.name}`, /^Student \S+ Student \S+$/);
  assert.deepEqual(
    [pair?.one, pair?.other]
      .flatMap((side) => side?.files ?? [])
      .sort((a, b) => a.path.localeCompare(b.path)),
    [
      {
        path: "1.ipynb",
        language: "python",
        text: disguised,
        parts: [{ part: 1, firstLine: 2, lastLine: 12 }],
      },
      { path: "1.py", language: "python", text: original, parts: [{ part: 1, firstLine: 1, lastLine: 9 }] },
    ],
  );

  await buildSubmission(built, assignment, { fileName: "ada.py", text: `${original}\n${unrelated}` });
  const later = await report();
  assert.deepEqual([later.pairs, later.isOutdated], [[], true]);
  assert.deepEqual(await teach("ai-grading.getCodePair", asked), { pair: null });

  const uploadId = await sendFile(built, built.people.instructor, "start.py", Buffer.from(original));
  await teach("assignments.addAssignmentAttachment", { assignmentId, uploadId });
  const last = await compare();
  assert.deepEqual([last.pairs, last.compared, last.isOutdated], [[], 2, false]);
});
