/** Graders don't learn whose paper they grade, and no one else sees homework before it's submitted. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPaper } from "#slices/paper-exams/fixtures.ts";
import type { Db, PaperExamsTables } from "#slices/paper-exams/tables.ts";
import { examCalls } from "#slices/paper-exams/testing.ts";
import { disclosed } from "#slices/predictions/deliveries/disclosure.ts";
import { readersIn } from "./readers.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("the privacy of papers", used, (built) => {
  const { courseId, idOf, send, settle, build, pointsOf } = examCalls(built);
  const { ask, inView, exportBy } = readersIn(built);

  test("an exam hides names until the last paper is returned", async () => {
    const { examId } = await build({ hidesNames: true });
    const { paperId, answerId } = await buildPaper(built().test, examId, idOf("student"));
    const last = await buildPaper(built().test, examId, idOf("classmate"));
    const points = 6.17;
    await send("assistant", "gradePaperAnswer", { answerId, version: 1, points: 1 });
    await send("instructor", "returnPapers", { examId });
    await send("instructor", "gradePaperAnswer", { answerId, version: 2, points });
    async function reveals() {
      await settle();
      return [
        (await ask("assistant", "paper-exams.listPapers", { examId })).includes(idOf("student")),
        (await ask("assistant", "paper-exams.listPapersToMatch", { examId, show: "matched" })).includes(
          paperId,
        ),
        (await ask("instructor", "grades.listGradebookRows", { courseId: courseId() })).includes(
          `:${points}`,
        ),
        (await ask("admin", "system.listAuditEntries", { subjectId: idOf("student") })).includes(answerId),
        (await inView("paper-exams.getMyPaper", { examId })).includes(paperId),
        (await exportBy("admin")).includes(paperId),
      ];
    }
    assert.deepEqual(await reveals(), Array(6).fill(false));
    assert.equal(await pointsOf("student", examId), points);
    await assert.rejects(send("assistant", "makePaperPdfs", { examId }), /show names first/);
    await send("assistant", "gradePaperAnswer", { answerId: last.answerId, version: 1 });
    await send("instructor", "returnPapers", { examId });
    assert.deepEqual(await reveals(), Array(6).fill(true));
  });

  test("a student's export loses the pages of an exam that is unpublished again", async () => {
    const { examId } = await build({});
    const { paperId, answerId } = await buildPaper(built().test, examId, idOf("student"));
    await send("instructor", "gradePaperAnswer", { answerId, version: 1, points: 1 });
    await send("instructor", "returnPapers", { examId });
    await settle();
    assert((await exportBy("student")).includes(`${paperId}/page-1.jpg`));
    await ask("instructor", "activities.updateActivity", { activityId: examId, published: false });
    assert(!(await exportBy("student")).includes(paperId));
  });

  test("an assistant matches a paper without learning which one it is", async () => {
    const { examId } = await build({ hidesNames: true });
    const own = await buildPaper(built().test, examId, null);
    const { papers } = await send("assistant", "listPapersToMatch", { examId, show: "unknown" });
    const { paperId, number } = present(papers[0], "it was scanned");
    assert.notEqual(number, 1);
    await assert.rejects(send("assistant", "getPaper", { paperId }));
    const match = (id: string, who: "student" | "classmate") =>
      send("assistant", "matchPapers", { examId, matches: [{ paperId: id, studentId: idOf(who) }] });
    await match(paperId, "classmate");
    await send("assistant", "unmatchPaper", { paperId });
    await match(paperId, "student");
    for (const guess of ["student", "classmate"] as const) {
      await assert.rejects(match(own.paperId, guess), /whose paper it is/);
      const matches = [{ paperId: own.paperId, studentId: idOf(guess) }];
      await assert.rejects(
        send("instructor", "matchPapers", { examId, matches }),
        /This paper or this student/,
      );
    }
    await assert.rejects(send("assistant", "showPaperNames", { examId }));
    await send("instructor", "showPaperNames", { examId });
    assert.equal(
      (await send("assistant", "listPapers", { examId })).papers[0]?.student?.personId,
      idOf("student"),
    );
  });

  test("only an instructor can make a change that shows a name, and it's on record", async () => {
    const { examId } = await build({ hidesNames: true });
    const { paperId, pageId } = await buildPaper(built().test, examId, null);
    const pages = { examId, pageIds: [pageId] };
    for (const [name, input] of Object.entries<JsonObject>({
      matchPapers: { examId, matches: [{ paperId, studentId: idOf("student") }] },
      unmatchPaper: { paperId },
      discardScannedPages: pages,
      placeScannedPages: { ...pages, paperNumber: 1, pageNumber: 0 },
    })) {
      const operation = `paper-exams.${name}`;
      await assert.rejects(ask("assistant", operation, input), /whose paper it is/);
      await ask("instructor", operation, input);
      assert.match(
        await ask("admin", "system.listAuditEntries", { operation, subjectId: examId }),
        /revealedExamId/,
      );
    }
  });

  test("after a partial return, no event, audit entry or admin's export tells who asked for a regrade", async () => {
    const { examId, questionId } = await build({ hidesNames: true });
    const studentId = idOf("student");
    const { paperId, answerId } = await buildPaper(built().test, examId, studentId);
    await buildPaper(built().test, examId, idOf("classmate"));
    await send("assistant", "gradePaperAnswer", { answerId, version: 1, points: 1 });
    await send("instructor", "returnPapers", { examId });
    const request = await send("student", "requestPaperRegrade", {
      examId,
      questionId,
      reason: "Look again",
    });
    await send("instructor", "declinePaperRegrade", { ...request, version: 1, answer: "No" });
    await send("instructor", "gradePaperAnswer", { answerId, version: 2, points: 2 });
    const { value: events } = await built().test.kernel.store.read((database) =>
      readEvents(database, { after: 0, limit: 1_000 }),
    );
    const sent = events.map((event) => JSON.stringify(disclosed(event, new Set())));
    assert.deepEqual(
      sent.filter((each) => each.includes(examId) && each.includes(studentId)),
      [],
    );
    const reveals = async () => [
      (await ask("admin", "system.listAuditEntries", { subjectId: examId })).includes(studentId),
      (await ask("admin", "system.listAuditEntries", { personId: studentId })).includes(examId),
      (await exportBy("admin")).includes(paperId),
    ];
    assert.deepEqual(await reveals(), [false, false, false]);
    await send("instructor", "showPaperNames", { examId });
    assert.deepEqual(await reveals(), [true, true, true]);
  });

  test("discarding a first page doesn't uncover its name, and a duplicate hides names again", async () => {
    const { examId } = await build({ hidesNames: true });
    const { pageId } = await buildPaper(built().test, examId, null);
    await send("instructor", "discardScannedPages", { examId, pageIds: [pageId] });
    const countFor = async (who: "assistant" | "instructor") =>
      (await send(who, "listScans", { examId, show: "discarded" })).pages.length;
    assert.deepEqual([await countFor("assistant"), await countFor("instructor")], [0, 1]);
    await send("instructor", "showPaperNames", { examId });
    const copy = JSON.parse(await ask("instructor", "activities.duplicateActivity", { activityId: examId }));
    await settle();
    assert.equal(
      (await send("instructor", "getPaperExam", { examId: copy.activityId })).progress?.hidesNames,
      true,
    );
  });

  test("the number of a named copy doesn't follow from the name", async () => {
    const numbers = new Set<number>();
    for (let tries = 0; tries < 30 && numbers.size < 2; tries++) {
      const { examId } = await build({ hidesNames: true });
      await send("instructor", "printPaperCopies", { examId, withNames: true });
      const { value } = await built().test.kernel.store.read((database) =>
        tablesOf<PaperExamsTables>(database)
          .selectFrom("papers")
          .select("number")
          .where("printed_for", "=", idOf("student"))
          .execute(),
      );
      for (const { number } of value) numbers.add(number);
    }
    assert.equal(numbers.size, 2);
  });

  test("named copies are closed once one of them is scanned", async () => {
    const { examId } = await build({ hidesNames: true });
    const { paperId } = await buildPaper(built().test, examId, null);
    const name = "copies-1-2";
    const write = (change: (tx: Db) => Promise<unknown>) =>
      built().test.kernel.store.write(({ database }) => change(tablesOf<PaperExamsTables>(database)));
    await write((tx) =>
      tx
        .updateTable("paper_files")
        .set({ name })
        .where("owner_id", "=", examId)
        .where("name", "=", "blank")
        .execute(),
    );
    await send("assistant", "downloadPaperExamFile", { examId, name });
    await write((tx) =>
      tx
        .updateTable("papers")
        .set({ printed_for: idOf("student") })
        .where("id", "=", paperId)
        .execute(),
    );
    await assert.rejects(send("assistant", "downloadPaperExamFile", { examId, name }), /show names first/);
  });

  test("pages that aren't submitted are in no view and no admin's export, even if names are shown", async () => {
    const { examId } = await build({ isHomework: true });
    const { paperId, pageId } = await buildPaper(built().test, examId, idOf("student"));
    const seen = async () => [
      (await exportBy("student")).includes(`${paperId}/page-1`),
      (await exportBy("admin")).includes(`${paperId}/page-1`),
      (await inView("paper-exams.getMyPaper", { examId })).includes(pageId),
    ];
    assert.deepEqual(await seen(), [true, true, true]);
    await built().test.kernel.store.write(({ database }) =>
      tablesOf<PaperExamsTables>(database)
        .updateTable("paper_pages")
        .set({ state: "unsorted" })
        .where("id", "=", pageId)
        .execute(),
    );
    assert.deepEqual(await seen(), [true, false, false]);
  });
});
