/** Peer review from the due date to the gradebook, and what can go wrong on the way. */
import assert from "node:assert/strict";
import { hash, randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { before, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { printedPdf } from "#engines/documents/sample-pdfs.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import type { Rubric } from "../assignments/grading/grading-schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { calendarSlice } from "../calendar/slice.ts";
import type { Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { gradesSlice } from "../grades/slice.ts";
import { sendFile } from "../materials/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { moderationSlice } from "../moderation/slice.ts";
import { notificationsSlice } from "../notifications/slice.ts";
import { reviewFiles } from "./files/files.ts";
import { selectReviews } from "./review/reviews.ts";
import { peerReviewsSlice } from "./slice.ts";

interface Mine {
  readonly dueAt: number | null;
  readonly toWrite: { reviewId: string; isExtra: boolean }[];
  readonly receivedIds: string[];
}
interface Overview {
  readonly reviewers: { student: { personId: string }; isOverdue: boolean }[];
  readonly submissions: { gap: number; disputedCriterion: string | null }[];
}
type Ids = Record<"assignmentId" | "roundId" | "enrollmentId" | "groupSetId" | "id" | "sectionId", string>;

const slices = [
  materialsSlice,
  assignmentsSlice,
  moderationSlice,
  peerReviewsSlice,
  gradesSlice,
  notificationsSlice,
  calendarSlice,
];
const seenOthers = { code: "seen_others_work" };
const [ada, ben, cem, dee] = ["student", "classmate", "outsider", "former"] as const;

eachCourse("peer review", slices, (built) => {
  const person = (who: Persona) => built().people[who];
  const course = () => ({ courseId: built().course.courseId });
  const must = <Output = Ids>(as: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(person(as).token, name, input);
  async function outcome(as: Persona, name: string, input: JsonObject) {
    const result = await built().test.call(person(as).token, `reviews.${name}`, input);
    return "failure" in result ? result.failure.code : "done";
  }
  async function wait(days = 0) {
    built().test.clock.advance(days * dayMs + 1);
    // The second pass runs what the jobs and schedules of the first have caused.
    for (let pass = 0; pass < 2; pass++) await built().test.kernel.settle();
  }
  const enroll = (who: Persona) =>
    must("instructor", "courses.enrollPerson", { ...course(), email: person(who).email, role: "student" });
  const read = (as: Persona, reviewId: string) =>
    must<{ text: string; files: FileReference[]; withheld: number; authorNames: string[] }>(
      as,
      "reviews.getReview",
      { reviewId },
    );
  const send = (as: Persona, reviewId: string, levels: JsonObject[] = []) =>
    must(as, "reviews.submitReview", { reviewId, comment: "Say more.", levels });
  let deeEnrollmentId = "";
  before(async () => {
    await enroll(cem);
    deeEnrollmentId = (await enroll(dee)).enrollmentId;
  });

  /** An assignment that is due in a day, with two days for four reviews each. */
  async function setUp(
    submitters: readonly Persona[],
    ofAssignment: JsonObject = {},
    ofRound: JsonObject = {},
    daysBeforeRound = 0,
  ) {
    const dueAt = built().test.clock.now() + dayMs;
    const essay = { title: "Essay", pointsMax: 10, acceptsText: true, filesMax: 6, published: true, dueAt };
    const { assignmentId } = await must("instructor", "assignments.createAssignment", {
      ...course(),
      ...essay,
      ...ofAssignment,
    });
    const settings = {
      assignmentId,
      version: 0,
      title: "Reviews",
      reviewsEach: 4,
      days: 2,
      anonymous: true,
      points: 6,
      ...ofRound,
    };
    async function submit(as: Persona, text: string = as) {
      const { draft } = await must<{ draft: { version: number } }>(as, "assignments.getMySubmission", {
        assignmentId,
      });
      await must(as, "assignments.saveDraft", { assignmentId, text, version: draft.version });
      await must(as, "assignments.submitDraft", { assignmentId, version: draft.version + 1 });
    }
    for (const as of submitters) await submit(as);
    built().test.clock.advance(daysBeforeRound * dayMs);
    const { roundId } = await must("instructor", "reviews.setReviewRound", settings);
    const mine = (as: Persona) => must<Mine>(as, "reviews.listMyReviews", { roundId });
    /** Starts all of the student's reviews, and returns them by the text of their work. */
    async function start(as: Persona) {
      const byText = new Map<string, string>();
      for (const { reviewId } of (await mine(as)).toWrite) {
        await must(as, "reviews.startReview", { reviewId });
        byText.set((await read(as, reviewId)).text, reviewId);
      }
      return {
        texts: [...byText.keys()].sort(),
        of: (text: string) => byText.get(text) ?? assert.fail(text),
      };
    }
    async function grade(as: Persona, id = roundId) {
      const { cells } = await must<{ cells: GradeCell[] }>(as, "grades.getStudentGrades", course());
      const cell = cells.find(({ columnId }) => columnId === id);
      return cell?.isMissing ? "missing" : cell?.points;
    }
    const overview = (as: Persona = "instructor") =>
      must<Overview>(as, "reviews.getReviewOverview", { roundId });
    return { assignmentId, roundId, dueAt, settings, submit, mine, start, grade, overview };
  }

  test("with three submissions and four reviews each, two reviews earn full points", async () => {
    const { assignmentId, dueAt, mine, start, grade, overview } = await setUp([ada, ben, cem]);
    const levels = [
      { title: "Good", points: 5 },
      { title: "Weak", points: 1 },
    ];
    const { criteria } = await must<Rubric>("instructor", "assignments.setRubric", {
      assignmentId,
      version: 0,
      criteria: ["Argument", "Style"].map((title) => ({ title, levels })),
    });
    const rating = (shift: number) =>
      criteria.map(({ criterionId, levels }, at) => ({
        criterionId,
        levelId: levels[(at + shift) % 2]?.levelId ?? "",
      }));
    await wait();
    assert.deepEqual((await mine(ada)).toWrite, []);
    await wait(1);
    assert.deepEqual((await mine(dee)).toWrite, [], "only students who submitted read other work");
    const reviews = await start(ada);
    assert.deepEqual(reviews.texts, [ben, cem]);
    assert.equal(
      await outcome(ada, "submitReview", { reviewId: reviews.of(ben), comment: "No levels" }),
      "invalid_input",
    );
    for (const author of [ben, cem]) await send(ada, reviews.of(author), rating(0));
    await send(ben, (await start(ben)).of(cem), rating(1));
    assert.deepEqual([await grade(ada), await grade(ben), await grade(cem, assignmentId)], [6, null, null]);

    await wait(1.5);
    const period = { from: dueAt + 2 * dayMs, to: dueAt + 2 * dayMs + 1 };
    assert.match(JSON.stringify(await must(ben, "calendar.getCalendar", period)), /"Reviews"/);
    const { items } = await must<{ items: { kind: string }[] }>(ben, "notifications.listNotifications", {});
    assert.deepEqual(
      items
        .map(({ kind }) => kind)
        .filter((kind) => kind.includes("review"))
        .sort(),
      ["review_received", "reviews_assigned", "reviews_due_soon"],
    );
    await wait(1);
    assert.deepEqual([await grade(ben), await grade(cem), await grade(dee)], [3, "missing", "missing"]);
    const { reviewers, submissions } = await overview();
    assert.deepEqual(
      reviewers.filter(({ isOverdue }) => isOverdue).map(({ student }) => student.personId),
      [person(cem).id, person(ben).id],
    );
    assert.deepEqual(
      submissions.map(({ gap }) => gap),
      [8, 0, 0],
      "opposite ratings with the same total",
    );
  });

  test("a review stays private until it's submitted, and can then be reported and hidden", async () => {
    const { settings, mine, start, grade } = await setUp([ada, ben]);
    await wait(1);
    const reviewId = (await start(ada)).of(ben);
    const shape = { kind: "highlight", page: 1, coordinates: [], offset: 0, quote: "class" };
    const note = {
      reviewId,
      annotationId: randomUUID(),
      sha256: hash("sha256", ben),
      shape,
      comment: "You fool.",
    };
    await must(ada, "reviews.saveReviewNote", note);
    for (const as of [ben, cem, "instructor"] as const)
      assert.equal(await outcome(as, "getReview", { reviewId }), "not_found");
    await send(ada, reviewId);
    assert.equal(await outcome(ada, "saveReviewNote", note), "already_submitted");
    assert.equal(await outcome(cem, "getReview", { reviewId }), "not_found");
    const received = JSON.stringify(await read(ben, reviewId));
    assert.deepEqual(
      ["You fool.", person(ada).name, person(ada).id].map((each) => received.includes(each)),
      [true, false, false],
    );
    assert.equal(
      await outcome("instructor", "setReviewRound", { ...settings, version: 1, anonymous: false }),
      "invalid_input",
    );
    assert.equal(
      await outcome("assistant", "setReviewRound", { ...settings, version: 1, points: 60 }),
      "forbidden",
    );

    await must(ben, "moderation.reportContent", {
      ...course(),
      kind: "peer_review",
      contentId: reviewId,
      reason: "abuse",
    });
    assert.match(JSON.stringify(await must("instructor", "moderation.listCases", course())), /You fool/);
    await must("instructor", "reviews.hideReview", { reviewId });
    assert.deepEqual([(await mine(ben)).receivedIds, await grade(ada)], [[], 0]);
    await must("instructor", "reviews.hideReview", { reviewId, hidden: false });
    assert.deepEqual([(await mine(ben)).receivedIds, await grade(ada)], [[reviewId], 6]);
  });

  test("late work, resubmissions, extensions and dropouts need no instructor", async () => {
    const { assignmentId, dueAt, submit, mine, start } = await setUp([ada, ben, dee]);
    await wait(1);
    await must("instructor", "courses.endEnrollment", { enrollmentId: deeEnrollmentId });
    await wait(1);
    const reviews = await start(ada);
    assert.deepEqual(reviews.texts, [ben]);
    await send(ada, reviews.of(ben));
    await submit(ben, "again");
    await submit(cem);
    await wait();
    assert.deepEqual(
      (await start(ada)).texts,
      [ben],
      "she has finished, and her review stays on its attempt",
    );
    assert.deepEqual((await start(ben)).texts, [cem, ada]);
    const late = await start(cem);
    assert.deepEqual([late.texts, (await mine(cem)).dueAt], [["again", ada], dueAt + 3 * dayMs]);

    await must("instructor", "activities.setExtension", {
      ...course(),
      activityId: assignmentId,
      studentId: person(cem).id,
      dueAt: dueAt + 5 * dayMs,
    });
    assert.equal(await outcome(cem, "getReview", { reviewId: late.of(ada) }), "forbidden");
    await wait(4);
    assert.equal(await outcome(cem, "getReview", { reviewId: late.of(ada) }), "done");
    assert.equal((await mine(cem)).dueAt, dueAt + 7 * dayMs);
    await enroll(dee);
  });

  test("starting a review ends your chance to submit, until an instructor gives an extension", async () => {
    const { assignmentId, submit, start } = await setUp([ada, ben], { attemptsMax: 1 });
    const extend = async (as: Persona, version: number) => {
      await must(as, "activities.setExtension", {
        ...course(),
        activityId: assignmentId,
        studentId: person(ada).id,
        extraAttempts: 1,
        version,
      });
    };
    await extend("instructor", 0);
    await wait(1);
    const reviewId = (await start(ada)).of(ben);
    assert.equal(reviewId[14], "4", "the id has no time");
    await assert.rejects(must(ada, "assignments.withdrawSubmission", { assignmentId, attempt: 1 }));
    await assert.rejects(submit(ada, ben), seenOthers);
    const uploadId = await sendFile(built(), person("assistant"), "copy.txt", Buffer.from(ben));
    const forAda = { assignmentId, studentId: person(ada).id, uploadId, reason: "By email" };
    await assert.rejects(must("assistant", "assignments.submitForStudent", forAda), seenOthers);
    await wait();
    await extend("assistant", 1);
    await assert.rejects(submit(ada, ben), seenOthers);
    await extend("instructor", 2);
    await submit(ada, "Revised");
  });

  test("a review that is set up late shows staff the due date that students get", async () => {
    const { roundId, dueAt, mine } = await setUp([ada, ben], {}, {}, 8);
    await wait();
    const shown = await must<Mine>("instructor", "activities.getActivity", { activityId: roundId });
    assert.deepEqual([shown.dueAt, (await mine(ada)).dueAt], [dueAt + 9 * dayMs, dueAt + 9 * dayMs]);
  });

  test("so does one that is only turned on late", async () => {
    const { roundId, dueAt, settings } = await setUp([ada, ben], {}, { enabled: false });
    await wait(8);
    await must("instructor", "reviews.setReviewRound", { ...settings, version: 1, enabled: true });
    const shown = await must<Mine>("instructor", "activities.getActivity", { activityId: roundId });
    assert.equal(shown.dueAt, dueAt + 9 * dayMs);
  });

  test("an instructor can let the whole class revise after their reviews", async () => {
    const { submit, start } = await setUp([ada, ben], {}, { allowsRevision: true });
    await wait(1);
    await start(ada);
    await submit(ada, "Revised");
  });

  test("having assisted while classmates submitted ends your chance to submit", async () => {
    const [early, later] = [await setUp([ada]), await setUp([])];
    await must("instructor", "courses.enrollPerson", {
      ...course(),
      email: person(cem).email,
      role: "teaching_assistant",
    });
    await enroll(cem);
    await wait();
    await assert.rejects(early.submit(cem), seenOthers);
    for (const who of [ada, cem]) await later.submit(who);
  });

  test("every member of a group reviews other groups, and reads the reviews of their own", async () => {
    const { groupSetId } = await must("instructor", "courses.createGroupSet", {
      ...course(),
      name: "Pairs",
      groupCount: 2,
      signUp: true,
    });
    const { items } = await must<{ items: { groupId: string }[] }>("instructor", "courses.listGroups", {
      groupSetId,
    });
    for (const [at, who] of [ada, ben, cem, dee].entries())
      await must("instructor", "courses.setGroupOfPerson", {
        groupSetId,
        personId: person(who).id,
        groupId: items[at % 2]?.groupId ?? "",
      });
    const { mine, start, submit } = await setUp([ada, ben], { groupSetId }, { anonymous: false });
    await wait(1);
    const reviews = await start(cem);
    assert.deepEqual(reviews.texts, [ben]);
    assert.deepEqual(
      (await read(cem, reviews.of(ben))).authorNames.sort(),
      [person(ben).name, person(dee).name].sort(),
    );
    await send(cem, reviews.of(ben));
    for (const who of [ben, dee]) assert.deepEqual((await mine(who)).receivedIds, [reviews.of(ben)]);
    await assert.rejects(submit(ada), seenOthers, "her teammate has reviewed");

    const last = await setUp([ada, ben], { groupSetId });
    await wait(1);
    await last.start(cem);
    await wait(1);
    await must(cem, "courses.signUpForGroup", { groupId: items[1]?.groupId ?? "" });
    await assert.rejects(last.submit(cem), seenOthers, "he has reviewed");
    await last.submit(ben);
  });

  test("each section starts after its own due date, and a limited assistant only sees theirs", async () => {
    async function section(name: string, members: readonly Persona[]) {
      const { sectionId } = await must("instructor", "courses.createSection", { ...course(), name });
      const people = members.map((who) => ({ personId: person(who).id, sectionIds: [sectionId] }));
      await must("instructor", "courses.setSectionsOfPeople", { ...course(), people });
      return { kind: "section", id: sectionId };
    }
    const later = {
      ...(await section("Friday", [cem, "assistant"])),
      dueAt: built().test.clock.now() + 2 * dayMs,
    };
    const assignTo = { everyoneElse: false, assignees: [await section("Tuesday", [ada, ben]), later] };
    const { items } = await must<{ items: { enrollmentId: string; role: string }[] }>(
      "instructor",
      "courses.listEnrollments",
      course(),
    );
    const { enrollmentId = "" } = items.find(({ role }) => role === "teaching_assistant") ?? {};
    await must("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
    const { roundId, mine, start, grade, overview } = await setUp([ada, ben, cem], { assignTo });
    await wait(1);
    assert.deepEqual([(await start(ada)).texts, (await start(cem)).texts], [[ben], []]);
    assert.deepEqual(
      [await outcome(dee, "getReviewRound", { roundId }), await grade(dee)],
      ["not_found", undefined],
    );
    await wait(1);
    assert.deepEqual(
      [(await start(cem)).texts, (await mine(cem)).dueAt],
      [[ben, ada], later.dueAt + 2 * dayMs],
    );

    const reviews = await start(ada);
    for (const author of [ben, cem]) await send(ada, reviews.of(author));
    assert.deepEqual(
      (await overview("assistant")).reviewers.map(({ student }) => student.personId),
      [person(cem).id],
    );
    assert.equal(await outcome("assistant", "getReview", { reviewId: reviews.of(ben) }), "not_found");
    assert(!JSON.stringify(await read("assistant", reviews.of(cem))).includes(person(ada).name));

    const content = { ...course(), kind: "peer_review", contentId: reviews.of(ben) };
    await must(ben, "moderation.reportContent", { ...content, reason: "abuse" });
    const cases = async (as: Persona) =>
      (await must<{ items: { caseId: string }[] }>(as, "moderation.listCases", course())).items;
    assert.deepEqual(await cases("assistant"), []);
    const { caseId } = (await cases("instructor"))[0] ?? assert.fail();
    await assert.rejects(must("assistant", "moderation.getCase", { caseId }), /doesn't exist/);
    await assert.rejects(must("assistant", "moderation.hideContent", content), /doesn't exist/);
  });

  test("a student who changes sections gets reviews by the dates that they have then", async () => {
    const { sectionId } = await must("instructor", "courses.createSection", { ...course(), name: "Later" });
    const move = (who: Persona, ...sectionIds: string[]) =>
      must("instructor", "courses.setSectionsOfPeople", {
        ...course(),
        people: [{ personId: person(who).id, sectionIds }],
      });
    await move(cem, sectionId);
    const later = { kind: "section", id: sectionId, dueAt: built().test.clock.now() + 2 * dayMs };
    const { start } = await setUp([ada, ben, cem], { assignTo: { everyoneElse: true, assignees: [later] } });
    await move(ada, sectionId);
    await move(cem);
    await wait(1);
    assert.deepEqual([(await start(ada)).texts, (await start(cem)).texts], [[ben], []]);
    await wait(1);
    assert.equal((await start(cem)).texts.length, 2);
  });

  test("anonymous grading hides reviews from graders", async () => {
    const { start, overview } = await setUp([ada, ben], { isAnonymous: true });
    await wait(1);
    const reviewId = (await start(ada)).of(ben);
    await send(ada, reviewId);
    assert.equal(await outcome("instructor", "getReview", { reviewId }), "names_hidden");
    assert.deepEqual((await overview()).reviewers, []);
  });

  test("reviewers get files without the author's name, until the author is erased", async () => {
    const { assignmentId, submit, start } = await setUp([ada]);
    const files = {
      "Bello.pdf": printedPdf([[[72, 700, "Tides"]]], "/PieceInfo << /Owner (Bello) >>"),
      "lab.ipynb": Buffer.from(
        JSON.stringify({
          nbformat: 4,
          cells: [{ cell_type: "code", source: "1", metadata: { user: "Bello" } }],
        }),
      ),
      "notes.txt": Buffer.from("Tides"),
      "notes.bello": Buffer.from("Tides"),
      "renamed.txt": Buffer.from('{"author": "Bello"}'),
      "Bello.bin": Buffer.from("\0\0Bello"),
    };
    for (const [name, bytes] of Object.entries(files))
      await must(dee, "assignments.addDraftFile", {
        assignmentId,
        uploadId: await sendFile(built(), person(dee), name, bytes),
      });
    await submit(dee);
    await wait(1);
    const reviewId = (await start(ada)).of(dee);
    assert.equal(
      await outcome(ada, "downloadReviewedFile", { reviewId }),
      "not_found",
      "the copy isn't ready",
    );
    await wait();
    const review = await read(ada, reviewId);
    assert.deepEqual(
      [review.files.map(({ fileName }) => fileName), review.withheld],
      [["submission-1.pdf", "submission-2.ipynb", "submission-3.txt"], 3],
    );
    const { sha256 } = await must<FileReference>(ada, "reviews.downloadReviewedFile", { reviewId });
    const { services, store } = built().test.kernel;
    const copy = await readFile(await services.blobs.localPath(sha256));
    assert.deepEqual([copy.includes("/MediaBox"), copy.includes("Bello")], [true, false]);
    assert(
      !(await readFile(await services.blobs.localPath(review.files[1]?.sha256 ?? ""))).includes("Bello"),
    );

    const other = await setUp([ada, dee]);
    await wait(1);
    const submittedId = (await other.start(ada)).of(dee);
    await send(ada, submittedId);

    await must("admin", "identity.setPersonActive", { personId: person(dee).id, active: false });
    const { id } = await must("admin", "identity.previewErasure", { personId: person(dee).id });
    await wait();
    await must("admin", "identity.erasePerson", { erasureId: id, confirmEmail: person(dee).email });
    await wait();
    assert.equal(await outcome(ada, "startReview", { reviewId }), "not_found");
    assert.deepEqual((await store.read((db) => reviewFiles.list(tablesOf(db), { sha256 }))).value, []);
    assert.equal(await other.grade(ada), 6, "a submitted review keeps its points");
    assert.equal(await outcome(ada, "getReview", { reviewId: submittedId }), "not_found");
    const kept = await store.read((db) =>
      selectReviews(db).select("comment").where("id", "=", submittedId).execute(),
    );
    assert.equal(kept.value[0]?.comment, "");
  });
});
