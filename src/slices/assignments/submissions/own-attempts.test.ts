/** A student who leaves a group keeps what they took part in, and gets nothing of what the group does later. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { anonymous } from "#kernel/declare/actor.ts";
import { eachCourse } from "../../courses/testing.ts";
import { sendFile } from "../../materials/fixtures.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildGrade } from "../fixtures.ts";
import { gradesSection, submissionsSection } from "../personal-data/export-person.ts";
import { assignmentsSlice } from "../slice.ts";
import { deskOf, setting } from "../testing.ts";

eachCourse("a student who has left a group", [materialsSlice, assignmentsSlice], (built) => {
  const teach = <Output>(name: string, input: object) =>
    built().test.must<Output>(built().people.instructor.token, name, { ...input });
  /** An assignment for a group of two, of which the first will leave. */
  async function groupWork(name: string) {
    const { student, classmate } = built().people;
    const { groupSetId } = await teach<{ groupSetId: string }>("courses.createGroupSet", {
      ...{ courseId: built().course.courseId, name, groupCount: 2 },
    });
    const { items } = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
    for (const { id: personId } of [student, classmate])
      await teach("courses.setGroupOfPerson", { groupSetId, groupId: items[0]?.groupId, personId });
    const assignment = await setting(built(), {
      groupSetId,
      resubmission: "after_release",
      withdrawal: "until_graded",
    });
    const leave = (groupId: string | null = null) =>
      teach("courses.setGroupOfPerson", { groupSetId, groupId, personId: student.id });
    return {
      assignment,
      leave,
      otherGroupId: items[1]?.groupId,
      leaver: deskOf(built(), assignment),
      stayer: deskOf(built(), assignment, "classmate"),
    };
  }

  test("keeps their attempt if the group submits again, and it waits until it's graded", async () => {
    const {
      assignment: { assignmentId },
      leave,
      leaver,
      stayer,
    } = await groupWork("Pairs");
    const { submissionId } = await leaver.submit((await leaver.add("first.md")).version);
    await leave();
    await stayer.submit((await stayer.add("second.md")).version);
    assert.equal((await leaver.mine()).submission?.isSubmitted, true);
    assert.match(await stayer.code("withdrawSubmission", { attempt: 2 }), /has left your group/);
    const { version } = await buildGrade(built(), { submissionId }, { points: 9 });
    const listed = () => teach("assignments.listSubmissions", { assignmentId });
    assert.partialDeepStrictEqual(await listed(), { items: [{ submissionId, state: "submitted" }] });
    assert.partialDeepStrictEqual(await teach("activities.getActivity", { activityId: assignmentId }), {
      counts: { toGrade: 1 },
    });
    assert.partialDeepStrictEqual(await teach("assignments.getSubmission", { submissionId }), {
      membersToGrade: [{ attempt: 1 }],
    });

    await teach("assignments.releaseGrades", { assignmentId });
    await teach("assignments.gradeSubmission", { submissionId, version, attempt: 1, points: 6 });
    assert.partialDeepStrictEqual(await listed(), { items: [{ submissionId, state: "graded" }] });
    await teach("assignments.releaseGrades", { assignmentId });
    assert.partialDeepStrictEqual(await listed(), { items: [{ submissionId, state: "released" }] });
    assert.equal((await leaver.mine()).submission?.grade?.points, 6);
    assert.equal((await stayer.mine()).submission?.grade?.points, 9);

    const adjustments = [{ studentId: built().people.classmate.id, points: 0 }];
    await teach("assignments.gradeSubmission", {
      submissionId,
      version: version + 1,
      attempt: 2,
      points: 9,
      adjustments,
    });
    assert.partialDeepStrictEqual(await teach("assignments.getSubmission", { submissionId }), {
      memberPoints: [{ points: 0, countedAttempt: 1, isReleased: true }],
    });
    assert.partialDeepStrictEqual((await stayer.mine()).submission?.grade, { points: 6, isAdjusted: true });
  });

  test("gets only their own attempts and the feedback on them: on the page, as files and in the export", async () => {
    const { test: kernel, people } = built();
    const { instructor, student } = people;
    const { assignment, leave, leaver, stayer } = await groupWork("Benches");
    const first = await leaver.submit((await leaver.add("first.md")).version);
    const { submissionId } = first;
    const giveBack = async (name: string) => {
      const uploadId = await sendFile(built(), instructor, name, Buffer.from(name));
      return teach<{ feedbackFileId: string }>("assignments.addFeedbackFile", { submissionId, uploadId });
    };
    await giveBack("on-first.md");
    await buildGrade(built(), first);
    await teach("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    await leave();
    kernel.clock.advance(1_000);
    await stayer.submit((await stayer.add("second.md")).version);
    const { feedbackFileId } = await giveBack("on-second.md");

    const download = (name: string, input: object) =>
      kernel.must<{ fileName: string }>(student.token, `assignments.${name}`, { ...input });
    assert.equal((await download("downloadSubmission", { submissionId })).fileName, "first.md");
    await assert.rejects(download("downloadSubmission", { submissionId, attempt: 2 }), { code: "not_found" });
    await assert.rejects(download("downloadFeedbackFile", { feedbackFileId }), { code: "not_found" });
    const { value: exported } = await kernel.kernel.store.read(async (database) => {
      const context = {
        db: database as never,
        personId: student.id,
        actor: anonymous,
        now: 0,
        slices: [assignmentsSlice],
      };
      const page = { limit: 10, offset: 0 };
      return [await submissionsSection.page(context, page), await gradesSection.page(context, page)];
    });
    const namesIn = (shown: unknown) => [...new Set(JSON.stringify(shown).match(/[a-z-]+\.md/g))].sort();
    assert.deepEqual(namesIn(exported), ["first.md", "on-first.md"]);
    assert.deepEqual(namesIn(await leaver.mine()), ["first.md", "on-first.md"]);
    assert.deepEqual(namesIn(await stayer.mine()), ["first.md", "on-first.md", "on-second.md", "second.md"]);
  });

  test("gets their earlier grade back if their new group withdraws its work, also if it was corrected since", async () => {
    const { assignment, leave, leaver, otherGroupId } = await groupWork("Tables");
    await buildGrade(built(), await leaver.submit((await leaver.add("first.md")).version), { points: 4 });
    await leave(otherGroupId);
    await leaver.submit((await leaver.add("second.md")).version);
    await leaver.withdraw(1);
    await teach("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    assert.equal((await leaver.mine()).submission?.grade?.points, 4);

    const { submissionId } = (await leaver.mine()).submission ?? assert.fail();
    const { assignmentId } = assignment;
    await teach("assignments.hideGrades", { assignmentId, submissionIds: [submissionId], reason: "A typo" });
    await leaver.submit((await leaver.mine()).draft.version);
    await buildGrade(built(), { submissionId }, { points: 9 });
    await leaver.withdraw(2);
    await teach("assignments.releaseGrades", { assignmentId });
    assert.equal((await leaver.mine()).submission?.grade?.points, 9);
  });
});
