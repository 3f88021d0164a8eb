/** Annotations: who sees them when, and that they stay on the file that they were made on. */
import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildAssignment, buildGrade, buildSubmission } from "../fixtures.ts";
import { assignmentsSlice } from "../slice.ts";
import type { Annotation } from "./annotation-schema.ts";

const shape = { kind: "highlight", page: 1, coordinates: [], offset: 0, quote: "First" };

eachCourse("annotations", [materialsSlice, assignmentsSlice], (built) => {
  const must = <Output>(as: Persona, operation: string, input: JsonObject) =>
    built().test.must<Output>(built().people[as].token, `assignments.${operation}`, input);
  async function outcome(as: Persona, operation: string, input: JsonObject): Promise<string> {
    const result = await built().test.call(built().people[as].token, `assignments.${operation}`, input);
    return "failure" in result ? result.failure.code : "done";
  }

  async function submitted(settings: JsonObject = {}) {
    const assignment = await buildAssignment(built());
    const { assignmentId } = assignment;
    await must("instructor", "updateAssignment", { assignmentId, version: 1, ...settings });
    const submit = (text: string) => buildSubmission(built(), assignment, { text });
    const { submissionId } = await submit("First");
    const note = (comment: string, text = "First") => {
      const sha256 = createHash("sha256").update(text).digest("hex");
      return { submissionId, annotationId: randomUUID(), sha256, shape, comment };
    };
    async function seenBy(as: Persona) {
      const list = await must<{ annotations: Annotation[] }>(as, "listAnnotations", { submissionId });
      return list.annotations.map(({ comment }) => comment).sort();
    }
    return { assignmentId, submissionId, submit, note, seenBy };
  }

  test("a comment on code keeps its lines, and lines that make no sense are refused", async () => {
    const { submissionId, note } = await submitted();
    const lines = { entry: 3, first: 2, last: 5 };
    const onLines = { ...shape, kind: "comment", offset: null, lines };
    for (const wrong of [{ kind: "drawing" }, { offset: 4 }, { lines: { ...lines, last: 1 } }]) {
      const input = { ...note("No"), shape: { ...onLines, ...wrong } };
      assert.notEqual(await outcome("assistant", "saveAnnotation", input), "done");
    }
    await must("assistant", "saveAnnotation", { ...note("Use a loop."), shape: onLines });
    const list = await must<{ annotations: Annotation[] }>("assistant", "listAnnotations", { submissionId });
    assert.deepEqual(
      list.annotations.map((each) => each.shape),
      [onLines],
    );
  });

  test("the student sees annotations with the released grade, and those on a new attempt with the next", async () => {
    const work = await submitted({ resubmission: "after_release" });
    const { assignmentId, submissionId, submit, note, seenBy } = work;
    await must("assistant", "saveAnnotation", note("Why?"));
    await must("assistant", "saveAnnotation", { ...note(" "), shape: { ...shape, kind: "comment" } });
    await buildGrade(built(), { submissionId });
    assert.deepEqual(await seenBy("student"), []);
    await must("instructor", "releaseGrades", { assignmentId });
    assert.deepEqual(await seenBy("student"), ["Why?"]);
    await submit("First");
    await must("assistant", "saveAnnotation", note("Still why?"));
    assert.deepEqual(await seenBy("student"), ["Why?"]);
    await must("instructor", "hideGrades", { assignmentId, submissionIds: [submissionId], reason: "Early." });
    assert.deepEqual(await seenBy("student"), []);
  });

  test("an annotation that arrives late or twice is saved once, on the file that it was made on", async () => {
    const { submit, note, seenBy } = await submitted({ isAnonymous: true });
    const late = note("Late");
    await submit("Second");
    await must("assistant", "saveAnnotation", late);
    await must("assistant", "saveAnnotation", { ...late, comment: "Later" });
    for (const wrong of [
      note("Someone else's file", "Third"),
      { ...late, sha256: note("", "Second").sha256 },
      { ...note("No rectangle"), shape: { ...shape, offset: null } },
    ])
      assert.notEqual(await outcome("assistant", "saveAnnotation", wrong), "done");
    assert.deepEqual(await seenBy("instructor"), ["Later"]);
  });

  test("only the author changes an annotation, and instructors can delete any", async () => {
    const { submissionId, note, seenBy } = await submitted();
    const [assistants, instructors] = [note("Assistant"), note("Instructor")];
    await must("assistant", "saveAnnotation", assistants);
    await must("instructor", "saveAnnotation", instructors);
    const remove = (as: Persona, annotationId: string) =>
      outcome(as, "removeAnnotation", { submissionId, annotationId });
    assert.equal(await outcome("instructor", "saveAnnotation", assistants), "not_author");
    assert.equal(await remove("assistant", instructors.annotationId), "not_author");
    assert.equal(await remove("instructor", assistants.annotationId), "done");
    assert.deepEqual(await seenBy("assistant"), ["Instructor"]);
  });

  test("blind graders see each other's annotations only when both have graded", async () => {
    const { assignmentId, submissionId, note, seenBy } = await submitted();
    const { version } = await must<{ version: number }>("instructor", "getGrading", { assignmentId });
    await must("instructor", "updateGrading", { assignmentId, version, workflow: "double_blind" });
    await must("assistant", "saveAnnotation", note("One"));
    await must("instructor", "saveAnnotation", note("Two"));
    await buildGrade(built(), { submissionId });
    assert.deepEqual([await seenBy("assistant"), await seenBy("instructor")], [["One"], ["Two"]]);
    await must("instructor", "gradeSubmission", { submissionId, points: 5, version: 2 });
    assert.deepEqual(await seenBy("assistant"), ["One", "Two"]);
  });

  test("the total length of a submission's annotations is limited", async () => {
    const { note } = await submitted();
    const long = { ...shape, kind: "drawing", coordinates: Array(1_000).fill(1 / 3) };
    let last = "done";
    for (let count = 0; count < 40 && last === "done"; count++)
      last = await outcome("assistant", "saveAnnotation", { ...note(""), shape: long });
    assert.equal(last, "annotations_full");
  });
});
