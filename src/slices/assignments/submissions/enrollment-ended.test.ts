/** A student is removed from the course while submitting: they're told so, and nothing is lost. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildSubmission } from "../fixtures.ts";
import type { Assignment } from "../schema.ts";
import { assignmentsSlice } from "../slice.ts";
import { deskOf, setting } from "../testing.ts";

eachCourse(
  "an enrollment that ends in the middle of a submission",
  [materialsSlice, assignmentsSlice],
  (built) => {
    test("work in flight is refused with the reason, the draft waits, and comes back with the enrollment", async () => {
      const { test: kernel, people, studentEnrollment } = built();
      const { enrollmentId } = studentEnrollment;
      const assignment = await setting(built(), { filesMax: 3, acceptsText: true });
      const desk = deskOf(built(), assignment);
      await desk.write("It was short.", 0);
      const draft = await desk.add("notes.md");
      const teacher = people.instructor.token;
      await kernel.must(teacher, "courses.endEnrollment", { enrollmentId });
      assert.match(
        await desk.code("submitDraft", { version: draft.version }),
        /^not_found: You're no longer in this course/,
      );
      assert.match(
        await desk.code("saveDraft", { text: "More.", version: draft.version }),
        /^not_found: You're no longer in this course/,
      );
      await kernel.must(teacher, "courses.restoreEnrollment", { enrollmentId });
      const mine = await desk.mine();
      assert.deepEqual(mine.draft, draft);
      assert.equal(mine.submission, null);
      assert.equal((await desk.submit(draft.version)).files.length, 1);
    });

    test("anonymous work is still counted, so that the counts don't tell whose work is graded", async () => {
      const { test: kernel, people, studentEnrollment } = built();
      const { enrollmentId } = studentEnrollment;
      const assignment = await setting(built(), { isAnonymous: true });
      await buildSubmission(built(), assignment);
      await buildSubmission(built(), assignment, { as: "classmate" });
      const teacher = people.instructor.token;
      await kernel.must(teacher, "courses.endEnrollment", { enrollmentId });
      const { counts } = await deskOf(built(), assignment, "instructor").must<Assignment>("getAssignment");
      await kernel.must(teacher, "courses.restoreEnrollment", { enrollmentId });
      assert.deepEqual(counts, { expected: 2, submitted: 2, late: 0, toGrade: 2, toRelease: 0, missing: 0 });
    });

    test("whichever of the two comes first, what was acknowledged is there, and what was not has a draft", async () => {
      const { test: kernel, people, studentEnrollment } = built();
      const { enrollmentId } = studentEnrollment;
      const teacher = people.instructor.token;
      for (let round = 0; round < 6; round++) {
        const assignment = await setting(built(), { acceptsText: true });
        const desk = deskOf(built(), assignment);
        const draft = await desk.write(`Round ${round}.`, 0);
        const end = () => kernel.must(teacher, "courses.endEnrollment", { enrollmentId });
        const submit = () => desk.code("submitDraft", { version: draft.version });
        const [first, second] = round % 2 === 0 ? [submit, end] : [end, submit];
        const answers = await Promise.all([first(), second()]);
        const answer = String(answers[round % 2]);
        await kernel.must(teacher, "courses.restoreEnrollment", { enrollmentId });
        const { submission, draft: left } = await desk.mine();
        if (answer === "done") assert.equal(submission?.attempts[0]?.text, `Round ${round}.`);
        else {
          assert.match(answer, /no longer in this course/);
          assert.equal(submission, null);
          assert.equal(left.text, `Round ${round}.`);
        }
      }
    });
  },
);
