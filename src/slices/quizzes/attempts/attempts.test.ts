/** What must hold while students take a quiz, on both databases. */

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { sql } from "kysely";
import type * as Re2 from "re2js";
import type { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { withStalledCommit } from "#engines/store/testing/stalled-commit.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import type { AuditTables } from "#kernel/audit/audit.ts";
import { sendIntoLongQueue } from "#kernel/testing/long-queue.ts";
import { restOf } from "#kernel/testing/rest-of.ts";
import { activityKind } from "#slices/activities/api.ts";
import type { BuiltCourse } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { questionBankSlice } from "../../question-bank/slice.ts";
import { buildAttempt, buildItem, buildQuiz } from "../fixtures.ts";
import { quizzesSlice } from "../slice.ts";
import { distinctChoices } from "./draw.ts";
import { submitOverdue } from "./finish.ts";
import type { getAttempt } from "./get-attempt.ts";
import { openQuizzes } from "./open-work.ts";
import type { reviewAttempt } from "./review-attempt.ts";
import type { AnswerResult } from "./schema.ts";

const planet = {
  type: "short_text",
  text: "Which planet is red?",
  answers: [{ text: "Mars" }],
  hints: ["It's our neighbor."],
  feedback: "Mars is rusty.",
  feedbackIfWrong: "No, it's Mars.",
};

/** The student's open attempt at a new quiz with one question for 3 points. */
async function sit(built: BuiltCourse, settings: JsonObject = {}, content: JsonObject = planet) {
  const { test: kernel, people } = built;
  const { token } = people.student;
  const { itemId } = await buildItem(built, content);
  const quizId = await buildQuiz(built, [{ itemId, points: 3 }], settings);
  const { attemptId } = await kernel.must<{ attemptId: string }>(token, "quizzes.startAttempt", {
    quizId,
    password: settings.password ?? "",
  });
  const must = <Output>(name: string, input: JsonObject = {}) =>
    kernel.must<Output>(token, `quizzes.${name}`, { attemptId, ...input });
  const outcome = (name: string, input: JsonObject = {}, as = token) =>
    outcomeOf(built, as, name, { attemptId, ...input });
  return {
    itemId,
    quizId,
    attemptId,
    must,
    outcome,
    save: (sequence: number, text: string, more: JsonObject = {}, as = token) =>
      outcome("saveAnswer", { position: 0, sequence, response: { text }, ...more }, as),
    check: () => must<AnswerResult>("checkAnswer", { position: 0 }),
    paper: () => must<z.output<typeof getAttempt.output>>("getAttempt"),
    review: () => must<z.output<typeof reviewAttempt.output>>("reviewAttempt"),
  };
}

async function outcomeOf(built: BuiltCourse, token: string, name: string, input: JsonObject) {
  const result = await built.test.call(token, name.includes(".") ? name : `quizzes.${name}`, input);
  return "failure" in result ? result.failure.code : "done";
}

test("a wide draw leaves a narrow one the only item that it can have", () => {
  const choose = (...lists: string[]) =>
    distinctChoices(lists.map((list) => [...list].map((itemId) => ({ itemId }))))
      .map(({ itemId }) => itemId)
      .join("");
  assert.equal(choose("abc", "ab", "a"), "cba");
  assert.equal(choose("ab", "ab", "ab"), "ab");
});

eachCourse("attempts", [materialsSlice, questionBankSlice, quizzesSlice], (built) => {
  const teach = (name: string, input: JsonObject) =>
    built().test.must(built().people.instructor.token, name, input);
  const start = (quizId: string, more: JsonObject = {}) =>
    outcomeOf(built(), built().people.student.token, "startAttempt", { quizId, ...more });

  test("repeated, late and foreign answers change nothing, and neither does editing the item", async () => {
    const { save, outcome, review, quizId, itemId } = await sit(built());
    assert.equal(await save(2, "Mars"), "done");
    assert.equal(await save(2, "Mars"), "done");
    assert.equal(await save(2, "Venus"), "answer_outdated");
    assert.equal(await save(1, "Venus"), "answer_outdated");
    assert.equal(await save(3, "Venus", { position: 1 }), "not_found");
    assert.equal(await save(3, "", { response: { optionIds: ["of-another-item"] } }), "invalid_input");
    assert.equal(await save(3, "Venus", {}, built().people.classmate.token), "not_found");
    assert.equal(await save(3, "Venus", {}, built().people.admin.token), "forbidden");
    await teach("question-bank.updateItem", {
      itemId,
      version: 1,
      content: { ...planet, answers: [{ text: "Ares" }] },
    });
    assert.deepEqual(await Promise.all([outcome("submitAttempt"), outcome("submitAttempt")]), [
      "done",
      "done",
    ]);
    assert.equal(await save(3, "Venus"), "attempt_submitted");
    assert.equal((await review()).points, 3);
    assert.equal(await start(quizId), "no_attempts_left");
    const events = await built().test.events();
    assert.equal(
      events.filter(({ type, data }) => type === "attempt.submitted" && data.quizId === quizId).length,
      1,
    );
  });

  test("tabs that start together share one attempt, and draws prefer unseen items", async () => {
    const {
      test: kernel,
      people: { student },
    } = built();
    const items = [];
    for (const text of "ABCDEFG")
      items.push(await buildItem(built(), { ...planet, text }, { tags: ["drawn"] }));
    const slots = [{ draw: { pool: { tags: ["drawn"] }, count: 3 } }, { itemId: items[0]?.itemId ?? "" }];
    const quizId = await buildQuiz(built(), slots, { attemptsMax: null });
    const asked = [];
    for (const _ of [1, 2]) {
      const ids = await Promise.all([1, 2, 3].map(() => buildAttempt(built(), quizId, { isOpen: true })));
      assert.equal(new Set(ids).size, 1);
      const input = { attemptId: ids[0] ?? "" };
      const { questions } = await kernel.must<z.output<typeof getAttempt.output>>(
        student.token,
        "quizzes.getAttempt",
        input,
      );
      asked.push(...questions.map(({ item }) => item.text));
      await kernel.must(student.token, "quizzes.submitAttempt", input);
    }
    assert.equal(asked.sort().join(""), "AABCDEFG");
    const { text } = (await teach("quizzes.exportResults", { quizId })) as { text: string };
    assert.match(text, /,3\. Question,3\. Answer,3\. Points,4\. A,4\. Points\r\n/);
    assert.match(text, /(,[B-G],,0){3},,0\r\n/);
  });

  test("another device needs the password and ends the first one's turn; guessing is limited", async () => {
    const { save, outcome, quizId } = await sit(built(), { password: "otter" });
    const phone = JSON.stringify({ ...built().people.student.actor, sessionId: "phone" });
    assert.equal(await save(1, "Venus", { tab: "second" }), "attempt_elsewhere");
    assert.equal(await outcomeOf(built(), phone, "startAttempt", { quizId }), "done");
    assert.equal(await outcome("getAttempt", {}, phone), "attempt_elsewhere");
    assert.equal(await outcome("resumeAttempt", {}, phone), "wrong_quiz_password");
    assert.equal(await outcome("resumeAttempt", { password: "otter" }, phone), "done");
    assert.equal(await save(1, "Mars", {}, phone), "done");
    assert.equal(await save(9, "Venus"), "attempt_elsewhere");
    assert.equal(await outcome("submitAttempt"), "attempt_elsewhere");
    const guesses = await Promise.all(
      Array.from({ length: 12 }, () => outcome("resumeAttempt", { password: "seal" })),
    );
    assert.equal(guesses.filter((code) => code === "wrong_quiz_password").length, 10);
    assert.equal(await outcome("resumeAttempt", { password: "otter" }), "rate_limited");
    const classmate = (password: string) =>
      outcomeOf(built(), built().people.classmate.token, "startAttempt", { quizId, password });
    assert.deepEqual([await classmate(""), await classmate("otter")], ["wrong_quiz_password", "done"]);
  });

  test("a tab that takes over an attempt sees the answer that the other one was saving", async () => {
    const { store } = built().test.kernel;
    const { save, must } = await sit(built());
    const takeOver = async () => {
      await must("resumeAttempt", { tab: "second" });
      return must("getAttempt", { tab: "second" });
    };
    const [saved, seen] = await withStalledCommit(store, () => save(1, "Ceres"), takeOver);
    assert.equal(saved, "done");
    assert.match(JSON.stringify(seen), /Ceres/);
  });

  onSqlite().test(
    "time given during an attempt counts, and at the deadline it's submitted with no one online",
    async () => {
      const {
        test: { clock, kernel },
        people: { student },
        course: { courseId },
      } = built();
      const { save, review, quizId } = await sit(built(), { timeLimitMinutes: 1 });
      const endsAt = clock.now() + 120_000;
      const limitsTutor = async () => {
        const [work] = activityKind.of([quizzesSlice]);
        const { value } = await kernel.store.read(async (database) =>
          work?.openTo?.(
            { database, actor: student.actor, now: clock.now(), slices: kernel.registry.slices },
            courseId,
          ),
        );
        return value?.some(({ id }) => id === quizId);
      };
      await teach("activities.setExtension", {
        courseId,
        activityId: quizId,
        studentId: student.id,
        timeFactor: 2,
      });
      assert.deepEqual(await restOf(submitOverdue, kernel, clock.now()), { until: endsAt + afterClosingMs });
      clock.advance(119_999);
      await kernel.settle();
      assert.equal(await save(1, "Mars"), "done");
      assert.equal(await limitsTutor(), true);
      clock.advance(1);
      assert.equal(await save(2, "Venus"), "attempt_time_up");
      assert.equal(await save(1, "Mars"), "done");
      assert.equal(await limitsTutor(), true, "its last answers may still be waiting");
      assert.partialDeepStrictEqual(await review(), { submittedAt: null, isTimeUp: true });
      assert.partialDeepStrictEqual(
        await built().test.must(student.token, "quizzes.getMyAttempts", { quizId }),
        {
          attempts: [{ submittedAt: null, ranOutOfTime: true }],
        },
      );
      assert.partialDeepStrictEqual(await teach("quizzes.monitorExam", { quizId }), {
        students: [{ studentId: student.id, state: "time_up" }],
      });
      clock.advance(afterClosingMs + 2_000);
      await kernel.settle();
      assert.equal(await limitsTutor(), false);
      assert.partialDeepStrictEqual(await review(), { submittedAt: endsAt, ranOutOfTime: true, points: 3 });
    },
  );

  onSqlite().test(
    "an answer that arrived in time counts, even if the practice attempt was submitted while it waited",
    async () => {
      const { clock, kernel } = built().test;
      const math = { type: "math", text: "Expand (x+1)^2.", answers: [{ text: "x^2+2x+1" }] };
      for (const [content, text] of [
        [planet, "Mars"],
        [math, "1+2x+x^2"],
      ] as const) {
        const { attemptId, review } = await sit(built(), { timeLimitMinutes: 1, isGraded: false }, content);
        const endsAt = clock.now() + 60_000;
        clock.advance(65_000);
        await kernel.settle();
        assert.partialDeepStrictEqual(await review(), { submittedAt: endsAt, points: 0 });
        const save = (receivedAt: number) =>
          built().test.call(
            built().people.student.token,
            "quizzes.saveAnswer",
            { attemptId, position: 0, sequence: 1, response: { text } },
            { receivedAt },
          );
        assert.partialDeepStrictEqual(await save(endsAt), { failure: { code: "attempt_time_up" } });
        assert.partialDeepStrictEqual(await save(endsAt - 1), { output: { savedAt: endsAt - 1 } });
        await kernel.settle();
        assert.partialDeepStrictEqual(await review(), { submittedAt: endsAt, points: 3 });
      }
    },
  );

  onSqlite().test(
    "while an answer waits in the queue, no result or solution shows, however long that takes",
    async (t) => {
      const { test: school, people } = built();
      for (const shown of ["after_submit", "after_close"]) {
        const settings = { closesAt: school.clock.now() + 5_000, reviewGrade: shown, reviewSolutions: shown };
        const { quizId, attemptId, save, review } = await sit(built(), settings);
        const classmates = await buildAttempt(built(), quizId, { as: "classmate" });
        await save(1, "Venus");
        const queued = await sendIntoLongQueue(t, school, (how) =>
          school.must(
            people.student.token,
            "quizzes.saveAnswer",
            { attemptId, position: 0, sequence: 2, response: { text: "Mars" } },
            how,
          ),
        );
        await queued.waitFor(5 * afterClosingMs);
        await school.must(people.student.token, "quizzes.submitAttempt", { attemptId });
        assert.partialDeepStrictEqual(await review(), { submittedAt: null, points: null });
        const theirs = await school.must(people.classmate.token, "quizzes.reviewAttempt", {
          attemptId: classmates,
        });
        assert.partialDeepStrictEqual(theirs, { showsSolutions: shown === "after_submit" });
        await queued.finish();
        await queued.waitFor(afterClosingMs + 2_000);
        assert.partialDeepStrictEqual(await review(), { submittedAt: settings.closesAt, points: 3 });
      }
    },
  );

  onSqlite().test(
    "for a minute after a deadline, no result shows, because an answer may still be waiting",
    async () => {
      const { clock, kernel } = built().test;
      for (const shown of ["after_submit", "after_close"]) {
        const settings = { closesAt: clock.now() + 60_000, reviewGrade: shown, reviewSolutions: shown };
        const { attemptId, quizId, save, review } = await sit(built(), settings);
        await save(1, "Mars");
        clock.advance(119_999);
        await kernel.settle();
        await built().test.must(built().people.student.token, "quizzes.submitAttempt", { attemptId });
        assert.partialDeepStrictEqual(await review(), { points: null });
        assert.doesNotMatch(JSON.stringify(await review()), /Mars/);
        const work = await teach("activities.getActivity", { activityId: quizId });
        assert.partialDeepStrictEqual(work, { counts: { missing: 1 } }, "only the classmate's is missing");
        clock.advance(2_001);
        await kernel.settle();
        assert.partialDeepStrictEqual(await review(), { submittedAt: settings.closesAt, points: 3 });
      }
      const { quizId } = await sit(built(), { timeLimitMinutes: 1, attemptsMax: 2 });
      clock.advance(61_000);
      const start = () => outcomeOf(built(), built().people.student.token, "startAttempt", { quizId });
      assert.equal(await start(), "attempt_time_up");
      const { value: open } = await kernel.store.read((database) =>
        openQuizzes(
          { database, actor: built().people.student.actor, now: clock.now() },
          built().course.courseId,
        ),
      );
      assert.equal(open.find(({ id }) => id === quizId)?.attempt, "running", "its keys stay secret in games");
      clock.advance(60_000);
      assert.equal(await start(), "done");
    },
  );

  test("after an outage, added time reopens what ran out of time, unless it's been graded", async () => {
    const { clock, kernel } = built().test;
    // In a practice quiz, attempts are submitted as soon as their time is up.
    const settings = { timeLimitMinutes: 1, closesAt: clock.now() + 60_000, isGraded: false };
    const { save, review, quizId, itemId } = await sit(built(), settings);
    await buildAttempt(built(), quizId, { as: "classmate" });
    async function addTimeAfter(waitMs: number, minutes: number) {
      clock.advance(waitMs);
      await kernel.settle();
      const output = await teach("quizzes.addTime", { quizId, minutes });
      await kernel.settle();
      return output;
    }
    assert.deepEqual(await addTimeAfter(150_000, 1), { reopened: 0 });
    assert.deepEqual(await addTimeAfter(0, 1), { reopened: 1 });
    assert.equal(await save(1, "Mars"), "done");
    assert.deepEqual(await addTimeAfter(40_000, 0), { reopened: 0 });
    assert.partialDeepStrictEqual(await review(), { ranOutOfTime: true, points: 3 });
    const { answerId } = (await teach("quizzes.getAnswerToGrade", { quizId, itemId })) as {
      answerId: string;
    };
    await teach("quizzes.gradeAnswer", { answerId, version: 0, points: 2 });
    assert.deepEqual(await addTimeAfter(0, 5), { reopened: 0 });
  });

  test("typing an answer doesn't fill the audit trail", async () => {
    const { clock, kernel } = built().test;
    const { save, attemptId } = await sit(built());
    for (const sequence of [1, 2, 3, 2]) await save(sequence, "Mars");
    clock.advance(5 * 60_000);
    await save(4, "Venus");
    const { value } = await kernel.store.read((database) =>
      tablesOf<AuditTables>(database)
        .selectFrom("audit_entries")
        .select("outcome")
        .where(sql.ref("subject"), "like", `%${attemptId}%`)
        .orderBy("id")
        .execute(),
    );
    assert.deepEqual(
      value.map(({ outcome }) => outcome),
      ["done", "answer_outdated", "done"],
    );
  });

  onSqlite().test("no key or score appears before the rules allow it", async () => {
    const { save, outcome, paper, review, quizId } = await sit(built(), {
      attemptsMax: 2,
      reviewGrade: "on_release",
    });
    await save(1, "Venus");
    assert.equal(await outcome("checkAnswer", { position: 0 }), "no_feedback_yet");
    assert.doesNotMatch(JSON.stringify([await paper(), await review()]), /Mars|neighbor|seed|fraction/);
    await outcome("submitAttempt");
    const hidden = await review();
    assert.deepEqual([hidden.points, hidden.questions, hidden.answeredCount], [null, [], 1]);
    await teach("quizzes.updateQuiz", { quizId, version: 1, reviewGrade: "after_submit" });
    assert.equal((await review()).questions[0]?.result?.points, 0);
    assert.doesNotMatch(JSON.stringify(await review()), /Mars/);
    await teach("quizzes.updateQuiz", { quizId, version: 2, reviewSolutions: "after_submit" });
    assert.equal((await review()).questions[0]?.result?.solution?.response.text, "Mars");
    await start(quizId);
    assert.deepEqual((await review()).questions, []);
  });

  test("each try costs once, and saving alone reveals nothing", async () => {
    const { save, check, paper, outcome, review } = await sit(built(), {
      feedback: "interactive",
      tryPenaltyPercent: 25,
    });
    await save(1, "Venus");
    const wrong = await check();
    assert.partialDeepStrictEqual(wrong, { triesLeft: 2, hint: planet.hints[0], points: 0, solution: null });
    assert.deepEqual(await check(), wrong);
    await save(2, "Mars");
    assert.deepEqual((await paper()).questions[0]?.result, wrong);
    assert.equal(await outcome("checkAnswer", { position: 0, sequence: 1 }), "answer_outdated");
    assert.partialDeepStrictEqual(await check(), { triesLeft: 0, points: 2.25 });
    await outcome("submitAttempt");
    assert.equal((await review()).points, 2.25);
  });

  onSqlite().test(
    "an answer is scored once, so that no request matches the patterns of a whole quiz",
    async ({ mock }) => {
      const content = { ...planet, answers: [{ text: "Mars?", match: "pattern" }] };
      const { save, check, paper, outcome, review } = await sit(
        built(),
        { feedback: "interactive" },
        content,
      );
      const { RE2JS }: typeof Re2 = createRequire(import.meta.url)("re2js");
      const compile = mock.method(RE2JS, "compile");
      await save(1, "Venus");
      await check();
      await save(2, "Mars");
      await paper();
      await outcome("submitAttempt");
      assert.equal((await review()).questions[0]?.result?.score?.fraction, 1);
      assert.equal(compile.mock.callCount(), 2);
    },
  );

  onSqlite().test(
    "a practice quiz can't be reviewed during a graded one that has the same question",
    async () => {
      const { outcome, review, itemId } = await sit(built(), {
        isGraded: false,
        reviewSolutions: "after_submit",
      });
      await outcome("submitAttempt");
      const attemptId = await buildAttempt(built(), await buildQuiz(built(), [{ itemId }]), { isOpen: true });
      assert.doesNotMatch(JSON.stringify(await review()), /Mars/);
      await outcome("submitAttempt", { attemptId });
      assert.match(JSON.stringify(await review()), /Mars/);
    },
  );

  test("a teaching assistant can't release results through the settings", async () => {
    const closesAt = built().test.clock.now() + 3_600_000;
    const { quizId } = await sit(built(), { reviewGrade: "after_close", closesAt });
    const change = (input: JsonObject) =>
      outcomeOf(built(), built().people.assistant.token, "updateQuiz", { quizId, version: 1, ...input });
    assert.equal(await change({ reviewGrade: "after_submit" }), "forbidden");
    assert.equal(await change({ closesAt: built().test.clock.now() }), "forbidden");
    assert.equal(await change({ closesAt: closesAt + 1, reviewGrade: "after_close" }), "done");
  });

  test("nor by taking away the extra time that they wait for", async () => {
    const { test: kernel, people, course } = built();
    const { quizId } = await sit(built(), { closesAt: kernel.clock.now() + 60_000, timeLimitMinutes: 10 });
    const extra = {
      courseId: course.courseId,
      activityId: quizId,
      studentId: people.classmate.id,
      timeFactor: 3,
    };
    const { extensionId } = await kernel.must<{ extensionId: string }>(
      people.assistant.token,
      "activities.setExtension",
      extra,
    );
    const change = (name: string, input: JsonObject) =>
      outcomeOf(built(), people.assistant.token, name, input);
    kernel.clock.advance(15 * 60_000);
    assert.equal(await change("activities.removeExtension", { extensionId }), "forbidden");
    assert.equal(await change("activities.setExtension", { ...extra, timeFactor: 2 }), "forbidden");
    assert.equal(await change("updateQuiz", { quizId, version: 1, timeLimitMinutes: null }), "forbidden");
    kernel.clock.advance(15 * 60_000);
    assert.equal(await change("activities.removeExtension", { extensionId }), "done");
  });

  onSqlite().test("once correct answers are out, only an instructor gives another chance", async () => {
    const { test: kernel, people, course } = built();
    const assist = (name: string, input: JsonObject) =>
      outcomeOf(built(), people.assistant.token, name, input);
    const student = { courseId: course.courseId, studentId: people.student.id };
    const { quizId } = await sit(built(), { closesAt: kernel.clock.now() + 60_000 });
    const early = await sit(built(), { timeLimitMinutes: 1, reviewSolutions: "after_submit" });
    const hidden = await sit(built(), { timeLimitMinutes: 1, reviewSolutions: "on_release" });
    kernel.clock.advance(2 * 60_000);
    await kernel.kernel.settle();
    const closesAt = kernel.clock.now() + 60_000;
    for (const [name, input] of [
      ["activities.setExtension", { ...student, activityId: quizId, closesAt, extraAttempts: 1 }],
      ["activities.setExtension", { ...student, extraMinutes: 60 }],
      ["updateQuiz", { quizId, version: 1, closesAt }],
      ["updateQuiz", { quizId, version: 1, closesAt: null }],
      ["addTime", { quizId, minutes: 5 }],
      ["activities.setExtension", { ...student, activityId: early.quizId, extraAttempts: 1 }],
      ["updateQuiz", { quizId: early.quizId, version: 1, attemptsMax: null }],
      ["addTime", { quizId: early.quizId, minutes: 5 }],
    ] as const)
      assert.equal(await assist(name, input), "forbidden", JSON.stringify([name, input]));
    const classmate = { ...student, studentId: people.classmate.id };
    assert.equal(
      await assist("activities.setExtension", { ...classmate, activityId: early.quizId, timeFactor: 2 }),
      "done",
    );
    assert.equal(await assist("addTime", { quizId: hidden.quizId, minutes: 5 }), "done");
    await teach("activities.setExtension", { ...student, activityId: quizId, closesAt, extraAttempts: 1 });
    assert.equal(await start(quizId), "done");
  });

  test("only an instructor changes how attempts count in the gradebook", async () => {
    const { quizId } = await sit(built());
    const change = (input: JsonObject) =>
      outcomeOf(built(), built().people.assistant.token, "updateQuiz", { quizId, version: 1, ...input });
    assert.equal(await change({ isGraded: false }), "forbidden");
    assert.equal(await change({ gradeMethod: "first" }), "forbidden");
    assert.equal(await change({ isGraded: true, title: "Planets" }), "done");
    await teach("quizzes.updateQuiz", { quizId, version: 2, isGraded: false });
  });

  onSqlite().test("certainty raises the stakes, and can't be withdrawn after the check", async () => {
    for (const [text, certainty, points] of [
      ["Mars", 2, 2],
      ["Venus", 3, -6],
    ] as const) {
      const { save, check, outcome, review } = await sit(built(), {
        feedback: "immediate",
        asksCertainty: true,
      });
      await save(1, text, { certainty });
      assert.equal((await check()).points, points);
      assert.equal(await save(2, text, { certainty: 1 }), "answer_checked");
      assert.equal(await save(2, "Earth", { certainty }), "answer_checked");
      await outcome("submitAttempt");
      assert.equal((await review()).points, Math.max(0, points));
    }
  });

  onSqlite().test(
    "only files that were uploaded for the question count, and a person grades them",
    async () => {
      const { save, must, outcome, paper, review } = await sit(
        built(),
        {},
        { type: "file_upload", text: "Your log", extensions: ["txt"] },
      );
      const upload = async (name: string) => ({
        position: 0,
        uploadId: await built().test.upload(`person:${built().people.student.id}`, name, Buffer.from(name)),
      });
      assert.equal(await outcome("addAnswerFile", await upload("log.md")), "unsupported_type");
      await must("addAnswerFile", await upload("lost.txt"));
      const { fileId } = await must<{ fileId: string }>("addAnswerFile", await upload("log.txt"));
      assert.equal(await save(1, "", { response: { fileIds: ["someone-elses"] } }), "invalid_input");
      assert.equal(await save(1, "", { response: { fileIds: [fileId] } }), "done");
      assert.deepEqual(
        (await paper()).questions[0]?.files.map(({ file }) => file.fileName),
        ["log.txt"],
      );
      await outcome("submitAttempt");
      assert.partialDeepStrictEqual(await review(), { showsGrade: true, points: null });
    },
  );

  onSqlite().test(
    "a file that arrived in time counts, also if the page had no time left to name it",
    async () => {
      const { test: school, people } = built();
      const { token, id } = people.student;
      for (const waitMs of [0, 5_000]) {
        const question = { type: "file_upload", text: "Your log" };
        const { attemptId, review } = await sit(built(), { timeLimitMinutes: 1, isGraded: false }, question);
        school.clock.advance(59_000);
        const uploadId = await school.upload(`person:${id}`, "log.txt", Buffer.from("Day one"));
        const receivedAt = school.clock.now();
        school.clock.advance(waitMs);
        await school.kernel.settle();
        await school.must(
          token,
          "quizzes.addAnswerFile",
          { attemptId, position: 0, uploadId },
          { receivedAt },
        );
        school.clock.advance(5_000);
        await school.kernel.settle();
        const flagged = { attemptId, position: 0, sequence: 1, response: null, isFlagged: true };
        await school.must(token, "quizzes.saveAnswer", flagged, { receivedAt });
        const questions = [{ files: [{ file: { fileName: "log.txt" } }], response: { text: "" } }];
        assert.partialDeepStrictEqual(await review(), { points: null, questions });
      }
    },
  );

  onSqlite().test("a file that was removed in time stays removed, and its replacement counts", async () => {
    const { test: school, people } = built();
    const { token, id } = people.student;
    for (const waitMs of [0, 5_000]) {
      const question = { type: "file_upload", text: "Your log" };
      const { attemptId, review } = await sit(built(), { timeLimitMinutes: 1, isGraded: false }, question);
      school.clock.advance(59_000);
      const receivedAt = school.clock.now();
      const send = (name: string, input: JsonObject) =>
        school.must<{ fileId: string }>(token, name, { attemptId, position: 0, ...input }, { receivedAt });
      const upload = async (name: string) => ({
        uploadId: await school.upload(`person:${id}`, name, Buffer.from(name)),
      });
      const [wrong, right] = [await upload("wrong.txt"), await upload("right.txt")];
      const { fileId } = await send("quizzes.addAnswerFile", wrong);
      school.clock.advance(waitMs);
      await school.kernel.settle();
      await send("quizzes.saveAnswer", { sequence: 2, response: null, removedFileIds: [fileId] });
      school.clock.advance(5_000);
      await school.kernel.settle();
      assert.partialDeepStrictEqual(await review(), { points: 0 });
      await send("quizzes.addAnswerFile", right);
      const questions = [{ files: [{ file: { fileName: "right.txt" } }] }];
      assert.partialDeepStrictEqual(await review(), { points: null, questions });
    }
  });

  onSqlite().test("the wait to start an attempt doesn't come off its time limit", async () => {
    const { test: school, people } = built();
    const { itemId } = await buildItem(built(), planet);
    const quizId = await buildQuiz(built(), [{ itemId }], { timeLimitMinutes: 1 });
    const receivedAt = school.clock.now();
    school.clock.advance(20_000);
    const { token } = people.student;
    const held = await school.must<JsonObject>(token, "quizzes.startAttempt", { quizId }, { receivedAt });
    school.clock.advance(59_999);
    const answer = { ...held, position: 0, sequence: 1, response: { text: "Mars" } };
    assert.equal(await outcomeOf(built(), token, "saveAnswer", answer), "done");
  });
});
