/** How students do each kind of work, and how it gets its grade. */
import { present } from "#base/assert.ts";
import { scope } from "#slices/lti/protocol/claims.ts";
import { valuesOf } from "#slices/scorm/fixtures.ts";
import { responseTo } from "#slices/surveys/fixtures.ts";
import type { Course } from "./course.ts";
import type { Student } from "./term.ts";

export function doing({ term, courseId, threads, idOf }: Course) {
  const { act, teach, person } = term;
  async function draft(who: Student, title: string) {
    const assignmentId = idOf(title);
    const mine = await act<{ draft: { version: number } | null }>(who, "assignments.getMySubmission", {
      assignmentId,
    });
    const input = { assignmentId, text: `By ${who}.`, version: mine.draft?.version ?? 0 };
    return {
      assignmentId,
      version: (await act<{ version: number }>(who, "assignments.saveDraft", input)).version,
    };
  }
  async function start(who: Student, title: string, ...answers: string[]) {
    const { attemptId } = await act<{ attemptId: string }>(who, "quizzes.startAttempt", {
      quizId: idOf(title),
    });
    for (const [position, text] of answers.entries())
      await act(who, "quizzes.saveAnswer", { attemptId, position, sequence: 1, response: { text } });
    return { attemptId };
  }
  async function gradeSubmission(submissionId: string, points: number, more = {}) {
    const { work } = await teach<{ work: { version: number } }>("assignments.getSubmission", {
      submissionId,
    });
    await teach("assignments.gradeSubmission", { submissionId, points, version: work.version, ...more });
  }
  return {
    draft,
    start,
    gradeSubmission,
    submit: async (who: Student, title: string) =>
      (await act<{ submissionId: string }>(who, "assignments.submitDraft", await draft(who, title)))
        .submissionId,
    /** Grades the work that counts for each of these students. */
    async grade(title: string, grades: Partial<Record<Student, number>>, more = {}) {
      for (const [who, points] of Object.entries(grades)) {
        const { submission } = await act<{ submission: { submissionId: string } }>(
          who as Student,
          "assignments.getMySubmission",
          { assignmentId: idOf(title) },
        );
        await gradeSubmission(submission.submissionId, points, more);
      }
    },
    release: (title: string) => teach("assignments.releaseGrades", { assignmentId: idOf(title) }),
    reply(who: Student, title: string) {
      const threadId = present(threads.get(title), title);
      return act(who, "forum.replyToThread", { threadId, body: "I agree." });
    },
    take: async (who: Student, title: string, ...answers: string[]) =>
      act(who, "quizzes.submitAttempt", await start(who, title, ...answers)),
    async answer(who: Student, title: string) {
      const { version } = await act<{ version: number }>(who, "surveys.getSurvey", { surveyId: idOf(title) });
      await act(who, "surveys.answerSurvey", { ...responseTo(idOf(title), "Fine"), version });
    },
    async play(who: Student, title: string, text: string) {
      const gameId = idOf(title);
      await act(who, "games.startHomework", { gameId, name: who });
      await act(who, "games.answerHomework", { gameId, number: 1, answer: { text } });
      await act(who, "games.continueHomework", { gameId, number: 1 });
    },
    async review(who: Student, title: string, { isSubmitted = true } = {}) {
      const { toWrite } = await act<{ toWrite: { reviewId: string }[] }>(who, "reviews.listMyReviews", {
        roundId: idOf(title),
      });
      const { reviewId } = present(toWrite[0], `${who} has a review to write`);
      await act(who, "reviews.startReview", { reviewId });
      if (isSubmitted) await act(who, "reviews.submitReview", { reviewId, comment: "Say why." });
    },
    mark: (title: string, status: string, ...students: Student[]) =>
      teach("live-classes.markAttendance", {
        ...{ classId: idOf(title), status },
        personIds: students.map((who) => person(who).id),
      }),
    /** Without a score, the student has only begun. */
    study: (who: Student, title: string, score: number | null) =>
      act(who, "scorm.saveScormAttempt", {
        packageId: idOf(title),
        values: valuesOf(
          score === null
            ? { "core.lesson_status": "incomplete" }
            : { "core.lesson_status": score < 50 ? "failed" : "passed", "core.score.raw": String(score) },
        ),
      }),
    /** The tool reports a score, or with null that the work waits for one. */
    score: (who: Student, title: string, scoreGiven: number | null) =>
      term.asLyceum("lti.saveScore", {
        ...{ toolId: term.toolId, courseId, scope: scope.lineItems, lineItemId: idOf(title) },
        score: {
          userId: person(who).id,
          timestamp: new Date(term.school().clock.now()).toISOString(),
          ...(scoreGiven === null
            ? { activityProgress: "Submitted", gradingProgress: "PendingManual" }
            : {
                activityProgress: "Completed",
                gradingProgress: "FullyGraded",
                scoreGiven,
                scoreMaximum: 25,
              }),
        },
      }),
  };
}

/** The student does everything of `addEveryKind` that one does alone. `percent` says how well. */
export async function doEveryKind(
  course: Course,
  unit: number,
  who: Student,
  percent: number,
): Promise<void> {
  const work = doing(course);
  const answer = percent < 70 ? "6" : "7";
  await work.submit(who, `Essay ${unit}`);
  await work.reply(who, `Debate ${unit}`);
  await work.take(who, `Quiz ${unit}`, answer);
  await work.answer(who, `Survey ${unit}`);
  await work.play(who, `Game ${unit}`, answer);
  await work.mark(`Class ${unit}`, "present", who);
  await work.study(who, `Lesson ${unit}`, percent);
  await work.score(who, `Lab score ${unit}`, percent / 4);
  await course.enter(`Oral ${unit}`, { [who]: percent / 2 });
}
