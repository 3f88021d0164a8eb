/** From a blank PDF to answers that can be graded, through the real printing, reading and cutting. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { grow } from "#engines/documents/scans/geometry.ts";
import { imageOf } from "#engines/documents/scans/pixels.ts";
import { sampleExam, scanned, sheetsOf, writtenOn } from "#engines/documents/scans/sample-scans.ts";
import { gridCell } from "#engines/documents/scans/sheet.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { contentOf, paperFiles } from "#slices/paper-exams/files.ts";
import type { PaperExamsTables } from "#slices/paper-exams/tables.ts";

import { examCalls } from "#slices/paper-exams/testing.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");
const whole = { left: 0, top: 0, right: 595, bottom: 842 };
const smallPhoto = () =>
  imageOf({ data: new Uint8Array(600).fill(200), width: 20, height: 30, channels: 1 })
    .jpeg()
    .toBuffer();

eachCourse("paper scans", used, (built) => {
  const { courseId, idOf, send, settle, build, refusedWith } = examCalls(built);
  async function upload(
    as: Persona,
    name: "uploadBlankExam" | "uploadScans" | "uploadHomeworkPages",
    examId: string,
    bytes: Buffer,
    fileName = "scan.pdf",
  ) {
    await send(as, name, {
      examId,
      uploadId: await built().test.upload(`person:${idOf(as)}`, fileName, bytes),
    });
    await settle();
  }
  async function prepare() {
    const { examId } = await send("instructor", "createPaperExam", {
      courseId: courseId(),
      title: "Midterm",
    });
    await upload("instructor", "uploadBlankExam", examId, sampleExam);
    return { examId, ...(await send("instructor", "getPaperExamLayout", { examId })) };
  }

  onSqlite().test("an entered grade follows the points of a new blank exam", async () => {
    const { examId } = await build();
    const { version, questions } = await send("instructor", "getPaperExamLayout", { examId });
    const worthMore = questions.map((each) => ({ ...each, points: 100 }));
    await send("instructor", "savePaperQuestions", { examId, version, questions: worthMore });
    const { test: school, people } = built();
    await school.must(people.instructor.token, "grades.setGradeCells", {
      courseId: courseId(),
      cells: [{ columnId: examId, studentId: idOf("student"), version: 1, points: 90, excused: false }],
    });
    await upload("instructor", "uploadBlankExam", examId, sampleExam);
    const grades = await school.must(people.instructor.token, "grades.listGradebookRows", {
      courseId: courseId(),
    });
    assert.partialDeepStrictEqual(grades, { items: [{ cells: [{ columnId: examId, points: 9 }] }] });
  });

  onSqlite().test(
    "printed copies are sorted in any order, and what isn't certain waits for a person",
    async () => {
      const { examId, version, questions, nameBox } = await prepare();
      assert.deepEqual(
        questions.map(({ label, points, boxes }) => [label, points, boxes.length]),
        [
          ["1", 2, 3],
          ["2", 8, 0],
        ],
      );
      const numberGrid = { box: { left: 400, top: 80, right: 484, bottom: 234 }, digits: 6 };
      const keyed = questions.map((each, at) => ({ ...each, correct: at === 0 ? [2] : [] }));
      await send("instructor", "savePaperQuestions", {
        examId,
        version,
        questions: keyed,
        nameBox,
        numberGrid,
      });
      await send("instructor", "printPaperCopies", { examId, count: 3 });
      await settle();
      const print = await send("instructor", "downloadPaperExamFile", { examId, name: "copies-1-3" });
      const sheets = await sheetsOf(await contentOf(built().test.kernel.services, print));
      const sheet = (at: number) => present(sheets[at], "it was printed");
      const box = (at: number) => present(questions[0]?.boxes[at], "it was found");
      const digits = [..."204817"].map((digit, column) =>
        grow(gridCell(numberGrid, column, Number(digit) + 1), -2),
      );
      const withoutCodes = writtenOn(
        sheet(5),
        [
          { ...whole, bottom: 60 },
          { ...whole, top: 782 },
        ],
        255,
      );
      const [empty, extra] = [
        writtenOn(sheet(0), [whole], 255),
        [{ left: 100, top: 300, right: 300, bottom: 302 }],
      ];
      const first = await scanned([
        sheet(3),
        writtenOn(sheet(0), [box(2), ...digits]),
        empty,
        writtenOn(sheet(2), [box(0)]),
        sheet(1),
        writtenOn(empty, extra),
      ]);
      await upload("instructor", "uploadScans", examId, first);
      await upload(
        "instructor",
        "uploadScans",
        examId,
        await scanned([writtenOn(sheet(4), [box(1), box(2)]), withoutCodes, sheet(3)]),
      );
      await assert.rejects(
        upload("instructor", "uploadScans", examId, first),
        refusedWith("already uploaded"),
      );

      const { counts, pages, incomplete } = await send("instructor", "listScans", { examId });
      assert.deepEqual(counts, { unsorted: 0, placed: 5, unplaced: 3, blank: 1, discarded: 0 });
      assert.deepEqual(
        pages.map(({ reason, paperNumber, pageNumber }) => [reason, paperNumber, pageNumber]),
        [
          ["unknown", 1, 0],
          ["no_code", 3, 2],
          ["duplicate", 2, 2],
        ],
      );
      assert.deepEqual(
        incomplete.map(({ number, missingPages }) => [number, missingPages]),
        [[3, [2]]],
      );
      const [loose = "", unread = "", doubled = ""] = pages.map(({ pageId }) => pageId);
      const [choice = "", written = ""] = questions.map(({ questionId }) => questionId);
      await send("instructor", "placeScannedPages", {
        examId,
        pageIds: [loose],
        paperNumber: 1,
        pageNumber: 0,
        questionIds: [written],
      });
      await send("instructor", "placeScannedPages", {
        examId,
        pageIds: [unread],
        paperNumber: 3,
        pageNumber: 2,
      });
      await send("instructor", "discardScannedPages", { examId, pageIds: [doubled] });
      await settle();

      const answersTo = async (questionId: string) =>
        (await send("instructor", "listPaperAnswers", { examId, questionId })).answers;
      assert.deepEqual(
        (await answersTo(choice)).map(({ points }) => points),
        [2, 0, null],
      );
      const answer = await send("instructor", "getPaperAnswer", {
        answerId: (await answersTo(written))[0]?.answerId ?? "",
      });
      assert.equal(answer.pictures.length, 2);
      await send("instructor", "showPaperNames", { examId });
      const { papers } = await send("instructor", "listPapersToMatch", { examId, show: "unknown" });
      assert.deepEqual(
        papers.map((paper) => paper.digits),
        ["204817", "", ""],
      );
      const stacks = await built().test.kernel.store.read((db) =>
        paperFiles.list(tablesOf<PaperExamsTables>(db), { course_id: courseId(), name: "stack" }),
      );
      assert.deepEqual(stacks.value, []);

      await send("instructor", "makePaperPdfs", { examId });
      await settle();
      assert.equal((await send("instructor", "downloadPaperPdfs", { examId })).entries.length, 3);
      await send("instructor", "gradePaperAnswer", { answerId: answer.answerId, version: answer.version });
      await assert.rejects(send("instructor", "downloadPaperPdfs", { examId }), refusedWith("have changed"));
    },
  );

  onSqlite().test("without codes, a missing page doesn't shift the next paper", async () => {
    const { examId } = await prepare();
    const sheets = await sheetsOf(sampleExam);
    await upload("instructor", "uploadScans", examId, await scanned([...sheets.slice(0, 1), ...sheets]));
    const { counts, incomplete } = await send("instructor", "listScans", { examId });
    assert.deepEqual(
      [counts.placed, incomplete.map(({ number, missingPages }) => [number, missingPages])],
      [3, [[1, [2]]]],
    );
  });

  test("homework counts from when it's submitted, and its pages follow", async () => {
    const { examId, questionId } = await build({ isHomework: true });
    const school = built().test;
    const photo = await smallPhoto();
    const own = async (as: Persona) => (await send(as, "getMyPaper", { examId })).homework;
    const submittedAt = school.clock.now();
    for (const [as, bytes] of [
      ["student", photo],
      ["classmate", photo.subarray(0, 60)],
    ] as const) {
      await assert.rejects(send(as, "submitHomework", { examId }), refusedWith("Add a page"));
      const uploadId = await school.upload(`person:${idOf(as)}`, "page.jpg", bytes);
      await send(as, "uploadHomeworkPages", { examId, uploadId });
      await send(as, "submitHomework", { examId });
      assert.equal((await own(as))?.uploads[0]?.isSubmitted, true);
    }
    const progress = async () => (await send("instructor", "getPaperExam", { examId })).progress;
    assert.equal((await progress())?.filesBeingRead, 2);
    school.clock.advance(1_000);
    await settle();
    assert.equal((await progress())?.filesBeingRead, 0);
    assert.deepEqual(
      [(await own("student"))?.submittedAt, (await own("classmate"))?.submittedAt],
      [submittedAt, submittedAt],
    );
    const unreadable = async () => (await progress())?.unreadable ?? [];
    const file = { examId, name: (await unreadable())[0]?.stackId ?? "" };
    assert.partialDeepStrictEqual(await send("instructor", "downloadPaperExamFile", file), { bytes: 60 });
    await assert.rejects(send("student", "downloadPaperExamFile", file), { code: "not_found" });
    const notifications = await school.must(
      built().people.classmate.token,
      "notifications.listNotifications",
      {},
    );
    assert.match(JSON.stringify(notifications), /handwritten_homework_unreadable/);
    const uploadId = await school.upload(`person:${idOf("classmate")}`, "again.jpg", photo);
    await send("classmate", "uploadHomeworkPages", { examId, uploadId });
    await send("classmate", "submitHomework", { examId });
    assert.deepEqual(await unreadable(), []);
    const [answerId = ""] = (await send("instructor", "claimPaperAnswers", { examId, questionId })).answerIds;
    assert.equal((await send("instructor", "getPaperAnswer", { answerId })).pictures.length, 1);
  });

  onSqlite().test("a student submits photos with their questions, until grading begins", async () => {
    const { examId, questionId } = await build({ isHomework: true });
    const photo = await smallPhoto();
    await upload("student", "uploadHomeworkPages", examId, photo.subarray(0, 60), "broken.jpg");
    await upload("student", "uploadHomeworkPages", examId, photo, "page.jpg");
    const { homework } = await send("student", "getMyPaper", { examId });
    assert.match(homework?.uploads[0]?.failure ?? "", /damaged/);
    const pages = (homework?.pages ?? []).map(({ pageId }) => ({
      pageId,
      questionIds: [questionId],
      turns: 1,
    }));
    await assert.rejects(send("classmate", "submitHomework", { examId, pages }));
    await send("student", "submitHomework", { examId, pages });
    await settle();
    const [answerId = ""] = (await send("instructor", "claimPaperAnswers", { examId, questionId })).answerIds;
    const { pictures, version } = await send("instructor", "getPaperAnswer", { answerId });
    assert.deepEqual(
      pictures.map(({ box }) => box.right > box.bottom),
      [true],
    );
    await send("instructor", "gradePaperAnswer", { answerId, version });
    await assert.rejects(send("student", "submitHomework", { examId, pages }), refusedWith("being graded"));
  });
});
