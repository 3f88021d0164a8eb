/** Submitting with a draft: what is saved, what is refused without side effects, and the receipt as proof. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "../../courses/testing.ts";
import { pdfOf } from "../../materials/fixtures.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildAssignment, buildGrade } from "../fixtures.ts";
import type { Assignment } from "../schema.ts";
import { assignmentsSlice } from "../slice.ts";
import { deskOf, setting } from "../testing.ts";
import type { SubmittedWork } from "./submission-schema.ts";

const sha256 = (bytes: Uint8Array | string) => createHash("sha256").update(bytes).digest("hex");

eachCourse("submitting", [materialsSlice, assignmentsSlice], (built) => {
  onSqlite().test(
    "text and files stay in the draft, on every device, until they are submitted together",
    async () => {
      const assignment = await setting(built(), { filesMax: 3, acceptsText: true });
      const desk = deskOf(built(), assignment);
      assert.equal((await desk.write("It was short.", 0)).version, 1);
      await desk.add("shadow.pdf", pdfOf(1));
      const draft = await desk.add("notes.md");
      const { mine } = deskOf(built(), assignment);
      assert.deepEqual((await mine()).draft, draft);
      assert.deepEqual(
        draft.files.map(({ file }) => file.fileName),
        ["shadow.pdf", "notes.md"],
      );
      assert.equal((await mine()).submission, null);

      const receipt = await desk.submit(3);
      assert.deepEqual(
        receipt.files.map((file) => file.sha256),
        [sha256(pdfOf(1)), sha256("Notes.\n")],
      );
      assert.equal(receipt.textSha256, sha256("It was short."));
      const after = await mine();
      assert.deepEqual([after.draft.text, after.draft.files, after.draft.version], ["", [], 4]);
      assert.deepEqual(after.submission?.attempts[0]?.receipt, receipt.receipt);
      assert.equal(after.submission?.attempts[0]?.text, "It was short.");

      const second = await desk
        .must<{ fileName: string }>("downloadDraftFile", { fileId: "none" })
        .catch(String);
      assert.match(String(second), /Your draft doesn't have this file/);
    },
  );

  test("graders see when work was queued offline, but only its arrival decides whether it's late", async () => {
    const { test: kernel, people } = built();
    const now = kernel.clock.now();
    const submit = async (queuedAt: number, settings: object = {}) => {
      const assignment = await setting(built(), { acceptsText: true, dueAt: now - 1_000, ...settings });
      const desk = deskOf(built(), assignment);
      const { version } = await desk.write("Written on the train.", 0);
      const { submissionId } = await desk.must<{ submissionId: string }>("submitDraft", {
        version,
        queuedAt,
      });
      const { work } = await kernel.must<{ work: SubmittedWork }>(
        people.instructor.token,
        "assignments.getSubmission",
        { submissionId },
      );
      return work;
    };
    const early = await submit(now - 60_000);
    assert.deepEqual([early.queuedAt, early.late], [now - 60_000, true]);
    const fromFastClock = await submit(now + 3_600_000);
    assert.equal(fromFastClock.queuedAt, fromFastClock.receivedAt);
    assert.equal(
      (await submit(now - 60_000, { isAnonymous: true })).queuedAt,
      null,
      "it could reveal the student",
    );
  });

  test("files of an attempt are downloaded by their place", async () => {
    const assignment = await setting(built(), { filesMax: 2 });
    const desk = deskOf(built(), assignment);
    await desk.add("one.md");
    await desk.add("two.md", "Two.\n");
    const { submissionId } = await desk.submit(2);
    const { test: kernel, people } = built();
    const name = (input: object) =>
      kernel
        .must<{ fileName: string }>(people.assistant.token, "assignments.downloadSubmission", {
          submissionId,
          ...input,
        })
        .then(({ fileName }) => fileName);
    assert.deepEqual([await name({}), await name({ place: 2 })], ["one.md", "two.md"]);
    await assert.rejects(name({ place: 3 }), /has 2 files\. File 3 doesn't exist/);
  });

  test("two windows: the later one hears of the other, overwrites nothing and makes no second attempt", async () => {
    const assignment = await setting(built(), { acceptsText: true });
    const desk = deskOf(built(), assignment);
    await desk.write("From the library.", 0);
    const later = await built().test.call(built().people.student.token, "assignments.saveDraft", {
      assignmentId: assignment.assignmentId,
      text: "From the bus.",
      version: 0,
    });
    assert("failure" in later);
    // After a conflict, the page shows both texts. After any other refusal, it stops saving.
    assert.deepEqual([later.failure.code, later.failure.kind], ["stale_version", "conflict"]);
    assert.match(later.failure.message, /another window/);
    assert.equal((await desk.mine()).draft.text, "From the library.");
    const both = await Promise.all([
      desk.code("submitDraft", { version: 1 }),
      desk.code("submitDraft", { version: 1 }),
    ]);
    assert.deepEqual(both.map((each) => each.split(":")[0]).sort(), ["done", "stale_version"]);
    assert.equal((await desk.mine()).submission?.attempts.length, 1);
    assert.match(await desk.code("submitDraft", { version: 2 }), /^nothing_to_submit/);
  });

  test("a text is submitted with one command, even while a save is on its way, but never over someone else's change", async () => {
    const desk = deskOf(built(), await setting(built(), { acceptsText: true }));
    const submit = (input: { version: number; savingText?: string }) =>
      desk.code("submitDraft", { text: "All of it.", ...input });
    await desk.must("saveDraft", { text: "Half", version: 0 });
    assert.match(await submit({ version: 0 }), /^stale_version/);
    assert.match(await submit({ version: 0, savingText: "Another half" }), /^stale_version/);
    assert.equal(await submit({ version: 0, savingText: "Half" }), "done");
    assert.match(await submit({ version: 1, savingText: "" }), /^stale_version/);
    assert.partialDeepStrictEqual(await desk.mine(), {
      draft: { text: "", version: 2 },
      submission: { attempts: [{ attempt: 1, text: "All of it." }] },
    });
  });

  test("a save that has waited doesn't make a later change of the draft look on time", async () => {
    const { test: school, people } = built();
    const receivedAt = school.clock.now();
    const assignment = await setting(built(), { acceptsText: true, dueAt: receivedAt + 1_000 });
    const send = (name: string, input: JsonObject) =>
      school.must(
        people.student.token,
        `assignments.${name}`,
        { assignmentId: assignment.assignmentId, ...input },
        { receivedAt },
      );
    school.clock.advance(5_000);
    await deskOf(built(), assignment).must("saveDraft", { text: "Late", version: 0 });
    await send("saveDraft", { text: "Early", version: 1 });
    assert.partialDeepStrictEqual(await send("submitDraft", { version: 2 }), { late: true });
  });

  test("a save of its own text that overtakes a submission doesn't make it late", async () => {
    const { test: school, people } = built();
    const receivedAt = school.clock.now();
    const assignment = await setting(built(), { acceptsText: true, dueAt: receivedAt + 1_000 });
    const [desk, { assignmentId }] = [deskOf(built(), assignment), assignment];
    school.clock.advance(5_000);
    await desk.must("saveDraft", { text: "Half", version: 0 });
    const input = { assignmentId, version: 0, text: "All of it.", savingText: "Half" };
    assert.partialDeepStrictEqual(
      await school.must(people.student.token, "assignments.submitDraft", input, { receivedAt }),
      { receivedAt, late: false },
    );
  });

  test("only what the assignment takes comes into the draft, and each refusal says what that is", async () => {
    const assignment = await setting(built(), {
      acceptedKinds: ["pdf"],
      acceptedEndings: ["py"],
      fileBytesMax: 2_000,
      filesMax: 1,
    });
    const desk = deskOf(built(), assignment);
    assert.match(
      await desk.addCode("notes.md"),
      /^unsupported_type: .*notes\.md here\. Accepted files: .*PDF.*\.py/,
    );
    assert.match(await desk.addCode("big.py", "#".repeat(2_001)), /^too_large: .*2000 bytes/);
    assert.match(await desk.code("saveDraft", { text: "A text.", version: 0 }), /^no_text/);
    await desk.add("shadow.py", "print(1)\n");
    assert.match(await desk.addCode("more.py", "print(2)\n"), /^too_many_files/);
    const { draft } = await desk.mine();
    await desk.must("removeDraftFile", { fileId: draft.files[0]?.fileId });
    assert.deepEqual((await desk.add("better.py", "print(3)\n")).files.length, 1);
  });

  test("a draft that fitted is checked again when it is submitted, and stays as it is", async () => {
    const assignment = await setting(built(), { filesMax: 2 });
    const desk = deskOf(built(), assignment);
    await desk.add("one.md");
    await desk.add("two.md");
    const { test: kernel, people } = built();
    const change = (version: number, changes: object) =>
      kernel.must(people.instructor.token, "assignments.updateAssignment", {
        assignmentId: assignment.assignmentId,
        version,
        ...changes,
      });
    await change(2, { filesMax: 1 });
    assert.match(await desk.code("submitDraft", { version: 2 }), /^too_many_files/);
    await change(3, { filesMax: 2, acceptedKinds: ["pdf"] });
    assert.match(await desk.code("submitDraft", { version: 2 }), /^unsupported_type/);
    assert.equal((await desk.mine()).draft.files.length, 2);
  });

  test("a text that is no longer accepted can be removed, and then the files are submitted", async () => {
    const assignment = await setting(built(), { acceptsText: true });
    const desk = deskOf(built(), assignment);
    await desk.write("It was short.", 0);
    await desk.add("shadow.md");
    const { test: kernel, people } = built();
    const { assignmentId } = assignment;
    const filesOnly = { assignmentId, version: 2, acceptsText: false };
    await kernel.must(people.instructor.token, "assignments.updateAssignment", filesOnly);
    assert.match(await desk.code("submitDraft", { version: 2 }), /^no_text/);
    assert.match(await desk.code("saveDraft", { text: "It was long.", version: 2 }), /^no_text/);
    await desk.write("", 2);
    assert.equal((await desk.submit(3)).files.length, 1);
  });

  test("before it opens nothing is told or taken; after it has ended the draft is kept", async () => {
    const { test: kernel } = built();
    const now = kernel.clock.now();
    const assignment = await setting(built(), {
      availableFrom: now + 1_000,
      dueAt: now + 2_000,
      untilAt: now + 3_000,
    });
    const desk = deskOf(built(), assignment);
    const seen = () => desk.must<Assignment>("getAssignment");
    assert.equal((await seen()).instructions, "");
    assert.match(await desk.addCode("early.md"), /^not_open/);
    assert.equal((await desk.mine()).terms.window, "upcoming");
    kernel.clock.advance(1_000);
    assert.equal((await seen()).instructions, "At noon, with a stick.");
    await desk.add("shadow.md");
    kernel.clock.advance(2_001);
    assert.match(await desk.code("submitDraft", { version: 1 }), /^closed: .*ask your instructor/);
    const { draft, terms, submission } = await desk.mine();
    assert.deepEqual([draft.files.length, terms.maySubmit, submission], [1, false, null]);
    assert.match(terms.whyNot ?? "", /is closed/);
  });

  test("what submitting costs now is told before it has cost anything, by the student's own date", async () => {
    const { test: kernel, people } = built();
    const dayMs = 24 * 3_600_000;
    const dueAt = kernel.clock.now() + 1_000;
    const late = { latePolicy: "per_day", latePercent: 10, lateFloorPercent: 50 } as const;
    const assignment = await setting(built(), { dueAt, ...late });
    const desk = deskOf(built(), assignment);
    const costs = async () => (await desk.mine()).terms.latePercentNow;
    assert.equal(await costs(), 0);
    kernel.clock.advance(2_000);
    assert.equal(await costs(), 10);
    kernel.clock.advance(2 * dayMs);
    assert.equal(await costs(), 30);
    kernel.clock.advance(20 * dayMs);
    assert.equal(await costs(), 50);
    await kernel.must(people.instructor.token, "activities.setExtension", {
      courseId: assignment.courseId,
      activityId: assignment.assignmentId,
      studentId: people.student.id,
      dueAt: kernel.clock.now() + dayMs,
    });
    assert.equal(await costs(), 0);
  });

  test("an enrollment that ends in the middle loses nothing and submits nothing", async () => {
    const { test: kernel, people, course } = built();
    const { courseId } = course;
    const enroll = () =>
      kernel.must<{ enrollmentId: string }>(people.instructor.token, "courses.enrollPerson", {
        courseId,
        email: people.outsider.email,
        role: "student",
      });
    const { enrollmentId } = await enroll();
    const assignment = await setting(built(), {});
    const desk = deskOf(built(), assignment, "outsider");
    await desk.add("shadow.md");
    await kernel.must(people.instructor.token, "courses.endEnrollment", { enrollmentId });
    assert.match(await desk.code("submitDraft", { version: 1 }), /^not_found/);
    const again = await enroll();
    assert.equal((await desk.submit(1)).attempt, 1);
    await kernel.must(people.instructor.token, "courses.endEnrollment", { enrollmentId: again.enrollmentId });
  });

  onSqlite().test(
    "so many attempts and no more; what was taken back does not count and comes back into the draft",
    async () => {
      const assignment = await setting(built(), { attemptsMax: 2, acceptsText: true, filesMax: 2 });
      const desk = deskOf(built(), assignment);
      const { test: kernel, people } = built();
      await desk.write("First.", 0);
      await desk.submit(1);
      await desk.add("second.md");
      await desk.submit(3);
      assert.match(await desk.code("submitDraft", { version: 4 }), /^nothing_to_submit/);
      await desk.add("third.md");
      assert.match(await desk.code("submitDraft", { version: 5 }), /^attempts_exhausted: You've used .*2/);

      assert.match(await desk.code("withdrawSubmission", { attempt: 1 }), /^stale_version/);
      const draft = await desk.withdraw(2);
      assert.deepEqual(
        draft.files.map(({ file }) => file.fileName),
        ["third.md"],
        "what was in the draft already is not mixed with the attempt",
      );
      const { submission, terms } = await desk.mine();
      assert.deepEqual([submission?.isSubmitted, terms.attemptsUsed, terms.mayWithdraw], [false, 1, false]);
      const listed = await kernel.must<{ blobs: object }>(
        people.instructor.token,
        "assignments.getSubmittedAssignment",
        { assignmentId: assignment.assignmentId },
      );
      assert.deepEqual(listed.blobs, {});
      const { submissionId } = await desk.submit(5);
      assert.equal((await desk.withdraw(3)).files[0]?.file.fileName, "third.md");
      const grading = { submissionId, points: 5, version: 5 };
      const graded = await kernel.call(people.assistant.token, "assignments.gradeSubmission", grading);
      assert.equal("failure" in graded && graded.failure.code, "withdrawn");
    },
  );

  test("work can only be withdrawn while something else can still be submitted", async () => {
    const { test: kernel } = built();
    const now = kernel.clock.now();
    const assignment = await setting(built(), { dueAt: now + 1_000, untilAt: now + 2_000 });
    const desk = deskOf(built(), assignment);
    await desk.add("on-time.md");
    await desk.submit(1);
    const mayWithdraw = async () => (await desk.mine()).terms.mayWithdraw;
    kernel.clock.advance(1_500);
    assert.equal(await mayWithdraw(), true);
    kernel.clock.advance(1_000);
    assert.equal(await mayWithdraw(), false);
    assert.match(await desk.code("withdrawSubmission", { attempt: 1 }), /^withdrawal_closed/);
    assert.equal((await desk.mine()).submission?.isSubmitted, true);
  });

  onSqlite().test("nothing is submitted later, or at a higher cost, than the student has seen", async () => {
    const { test: kernel } = built();
    const dueAt = kernel.clock.now() + 1_000;
    const late = { latePolicy: "per_day", latePercent: 10, lateFloorPercent: 50 } as const;
    const desk = deskOf(built(), await setting(built(), { dueAt, ...late }));
    await desk.add("notes.md");
    const submit = (seenLatePercent: number | null) =>
      desk.code("submitDraft", { version: 1, seenLatePercent });
    kernel.clock.advance(2_000);
    assert.match(await submit(null), /^late_now: .*10%/);
    kernel.clock.advance(24 * 3_600_000);
    assert.match(await submit(10), /^late_now: .*20%/);
    assert.equal((await desk.mine()).submission, null);
    assert.equal(await submit(20), "done");

    const free = deskOf(built(), await setting(built(), { dueAt: kernel.clock.now() + 1_000 }));
    await free.add("notes.md");
    kernel.clock.advance(2_000);
    assert.match(await free.code("submitDraft", { version: 1, seenLatePercent: null }), /^late_now/);
    assert.equal(await free.code("submitDraft", { version: 1, seenLatePercent: 0 }), "done");
  });

  onSqlite().test(
    "after its grade is released, work can only be resubmitted if the assignment allows it",
    async () => {
      const { test: kernel, people } = built();
      for (const [resubmission, outcome] of [
        ["until_graded", "already_graded"],
        ["after_release", "done"],
      ] as const) {
        const assignment = await setting(built(), { resubmission });
        const desk = deskOf(built(), assignment);
        await desk.add("first.md");
        await buildGrade(built(), await desk.submit(1));
        await desk.add("second.md");
        assert.match(await desk.code("submitDraft", { version: 3 }), /^already_graded/);
        const { assignmentId } = assignment;
        await kernel.must(people.instructor.token, "assignments.releaseGrades", { assignmentId });
        assert.equal((await desk.code("submitDraft", { version: 3 })).split(":")[0], outcome);
      }
    },
  );

  test("a receipt is genuine for anyone who holds it, word for word", async () => {
    const { test: kernel, people } = built();
    const assignment = await setting(built(), { acceptsText: true });
    const desk = deskOf(built(), assignment);
    await desk.write("Fünf Schatten 🌞", 0);
    const { receipt, submissionId, receivedAt } = await desk.submit(1);
    const verify = (text: string) =>
      kernel.must<object>(people.outsider.token, "assignments.verifyReceipt", { receipt: text });
    const genuine = { isGenuine: true, submissionId, attempt: 1, receivedAt, isKept: true };
    assert.deepEqual(await verify(receipt), genuine);
    assert.deepEqual(await verify(`\r\n${receipt.replaceAll("\n", "\r\n")}\r\n`), genuine);
    const none = { isGenuine: false, submissionId: null, attempt: null, receivedAt: null, isKept: false };
    for (const forged of [
      receipt.replace("Attempt: 1", "Attempt: 2"),
      receipt.replace("Late: no", "Late: yes"),
      receipt.replace(/Signature: .*/, "Signature: AAAA"),
      receipt.replace(/\nSignature: .*/, ""),
      "Lyceum receipt 1",
    ])
      assert.deepEqual(await verify(forged), none, forged);
  });

  test("settings that contradict each other are refused beside the field to change", async () => {
    const { test: kernel, people } = built();
    const { assignmentId } = await buildAssignment(built());
    const problems = async (changes: object) => {
      const input = { assignmentId, version: 1, ...changes };
      const result = await kernel.call(people.instructor.token, "assignments.updateAssignment", input);
      return "failure" in result ? result.failure.problems.map(({ field }) => field) : [];
    };
    const day = 24 * 3_600_000;
    const now = kernel.clock.now();
    assert.deepEqual(await problems({ availableFrom: now + 2 * day }), ["dueAt"]);
    assert.deepEqual(await problems({ untilAt: now }), ["untilAt"]);
    assert.deepEqual(await problems({ filesMax: 0 }), ["filesMax"]);
    assert.deepEqual(await problems({ latePolicy: "per_day" }), ["latePercent"]);
    assert.deepEqual(await problems({ latePolicy: "fixed", latePercent: 10, dueAt: null }), ["dueAt"]);
    assert.deepEqual(await problems({ withdrawal: "until_due", dueAt: null }), ["withdrawal"]);
    assert.deepEqual(await problems({ acceptedEndings: [".PY"] }), ["acceptedEndings.0"]);
  });
});
