/** From a blank PDF to a regrade, through the real printing, reading and cutting. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { grow } from "#engines/documents/scans/geometry.ts";
import { imageOf } from "#engines/documents/scans/pixels.ts";
import { sampleExam, scanned, sheetsOf, writtenOn } from "#engines/documents/scans/sample-scans.ts";
import { gridCell } from "#engines/documents/scans/sheet.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { contentOf, paperFiles } from "./files.ts";
import { buildPaper, buildPaperExam } from "./fixtures.ts";
import type { PaperExamsTables } from "./tables.ts";

type Name<Full = OperationName> = Full extends `paper-exams.${infer Short}` ? Short : never;

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");
const whole = { left: 0, top: 0, right: 595, bottom: 842 };

eachCourse("paper exams", used, (built) => {
  const courseId = () => built().course.courseId;
  const idOf = (who: Persona) => built().people[who].id;
  const send = <Short extends Name>(as: Persona, name: Short, input: InputOf<`paper-exams.${Short}`>) =>
    built().test.must<OutputOf<`paper-exams.${Short}`>>(
      built().people[as].token,
      `paper-exams.${name}`,
      input as JsonObject,
    );
  async function settle() {
    for (let round = 0; round < 4; round++) await built().test.kernel.settle();
  }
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
  const build = (input: JsonObject = {}) =>
    buildPaperExam(built().test, built().people.instructor.token, { courseId: courseId(), ...input });
  const pointsOf = async (who: Persona, examId: string) =>
    (await send(who, "getMyPaper", { examId })).paper?.points;
  const refusedWith = (code: string) => (error: Error) =>
    JSON.stringify([error.message, String(error.cause)]).includes(code);

  onSqlite().test("printed copies are sorted in any order, and what isn't certain waits for a person", async () => {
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
    await assert.rejects(upload("instructor", "uploadScans", examId, first), refusedWith("already uploaded"));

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
  });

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

  onSqlite().test("a student submits photos with their questions, until grading begins", async () => {
    const { examId, questionId } = await build({ isHomework: true });
    const photo = await imageOf({ data: new Uint8Array(600).fill(200), width: 20, height: 30, channels: 1 })
      .jpeg()
      .toBuffer();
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

  test("two graders get different answers, and can't overwrite each other", async () => {
    const { examId, questionId } = await build();
    for (let count = 0; count < 5; count++) await buildPaper(built().test, examId, null);
    const claim = async (as: Persona) =>
      (await send(as, "claimPaperAnswers", { examId, questionId })).answerIds;
    const [mine, theirs] = [await claim("instructor"), await claim("assistant")];
    assert.deepEqual([mine.length, new Set([...mine, ...theirs]).size], [3, 5]);
    const grade = { answerId: mine[0] ?? "", version: 1 };
    await send("instructor", "gradePaperAnswer", grade);
    await assert.rejects(send("assistant", "gradePaperAnswer", grade), refusedWith("has changed"));
  });

  test("a student loses a paper that was matched by mistake, and the right one gets it when it's returned again", async () => {
    const { examId, questionId } = await build();
    const { paperId, answerId } = await buildPaper(built().test, examId, idOf("student"));
    await send("instructor", "gradePaperAnswer", { answerId, version: 1, points: 7 });
    assert.equal(await pointsOf("student", examId), undefined);
    await send("instructor", "returnPapers", { examId });
    assert.equal(await pointsOf("student", examId), 7);
    await send("student", "requestPaperRegrade", {
      examId,
      questionId,
      reason: "This isn't my handwriting.",
    });

    const matches = [{ paperId, studentId: idOf("classmate") }];
    await assert.rejects(
      send("instructor", "matchPapers", { examId, matches }),
      refusedWith("already matched"),
    );
    await send("instructor", "unmatchPaper", { paperId });
    await send("instructor", "matchPapers", { examId, matches });
    assert.deepEqual(
      [await pointsOf("student", examId), await pointsOf("classmate", examId)],
      [undefined, undefined],
    );
    await send("instructor", "returnPapers", { examId });
    const { paper } = await send("classmate", "getMyPaper", { examId });
    assert.deepEqual(
      [paper?.points, paper?.questions[0]?.regradeRequests, await pointsOf("student", examId)],
      [7, [], undefined],
    );
  });

  test("a page that leaves a paper takes it back from its student, and its grade with it", async () => {
    const { examId } = await build();
    const papers = [
      await buildPaper(built().test, examId, idOf("student")),
      await buildPaper(built().test, examId, idOf("classmate")),
    ];
    for (const { answerId } of papers)
      await send("instructor", "gradePaperAnswer", { answerId, version: 1, comment: "Well argued." });
    await send("instructor", "returnPapers", { examId });
    await send("instructor", "discardScannedPages", { examId, pageIds: [papers[0]?.pageId ?? ""] });
    assert.deepEqual(
      [await pointsOf("student", examId), await pointsOf("classmate", examId)],
      [undefined, 10],
    );
    assert.equal(
      (await send("instructor", "getPaperAnswer", { answerId: papers[0]?.answerId ?? "" })).comment,
      "",
    );
    await send("instructor", "placeScannedPages", {
      examId,
      pageIds: [papers[1]?.pageId ?? ""],
      paperNumber: 1,
    });
    assert.deepEqual(
      (await send("instructor", "listPapers", { examId })).papers.map(({ number, student }) => [
        number,
        student,
      ]),
      [[1, null]],
    );
  });

  test("grades follow a changed deduction and changed points, and a regrade reaches the student", async () => {
    const { examId, questionId } = await build();
    const { answerId } = await buildPaper(built().test, examId, idOf("student"));
    const teach = (name: string, input: JsonObject) =>
      built().test.must<{ deductionId: string }>(
        built().people.instructor.token,
        `assignments.${name}`,
        input,
      );
    const { deductionId } = await teach("addDeduction", {
      activityId: examId,
      partId: questionId,
      title: "Sign error",
      points: 2,
    });
    await send("instructor", "gradePaperAnswer", { answerId, version: 1, deductionIds: [deductionId] });
    await send("instructor", "returnPapers", { examId });
    await teach("updateDeduction", { deductionId, version: 1, uses: 1, title: "Sign error", points: 3 });
    const other = await buildPaper(built().test, examId, null);
    await send("instructor", "gradePaperAnswer", { answerId: other.answerId, version: 1, points: 6 });
    for (const points of [0, 12]) {
      const { version, questions } = await send("instructor", "getPaperExamLayout", { examId });
      await send("instructor", "savePaperQuestions", {
        examId,
        version,
        questions: questions.map((each) => ({ ...each, points })),
      });
      await settle();
    }
    assert.deepEqual(
      [
        await pointsOf("student", examId),
        (await send("instructor", "getPaper", { paperId: other.paperId })).points,
      ],
      [9, 6],
    );

    const { regradeRequestId } = await send("student", "requestPaperRegrade", {
      examId,
      questionId,
      reason: "The sign is right.",
    });
    const answer = await send("instructor", "getPaperAnswer", { answerId });
    await send("instructor", "gradePaperAnswer", {
      answerId,
      version: answer.version,
      accepts: { regradeRequestId },
    });
    assert.equal(await pointsOf("student", examId), 12);
    await assert.rejects(
      send("student", "requestPaperRegrade", { examId, questionId, reason: "Again." }),
      refusedWith("was answered"),
    );
  });
});
