/** A released grade reaches the student, webhooks and another LMS, whatever the kind of work. */
import assert from "node:assert/strict";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import type { JsonObject } from "#base/json.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { activityParameter } from "#slices/lti/inbound/launch-message.ts";
import { asInstructor, withPlatform } from "#slices/lti/inbound/testing.ts";
import { claim, scope } from "#slices/lti/protocol/claims.ts";
import { eachStage, type Stage } from "#slices/lti/testing.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";

/** A course that another LMS has connected, with one student and a webhook. */
async function openCourse(stage: Stage) {
  const { kernel, connect, enter, origin, routes, school } = await withPlatform(stage);
  const { courseId } = await connect();
  const [instructor, student] = [await enter(asInstructor), await enter()];
  const callsOf =
    ({ token }: { readonly token: string }) =>
    <Name extends OperationName>(name: Name, input: JsonObject) =>
      kernel.must<OutputOf<Name>>(token, name, input);
  const [teach, study, administer] = [callsOf(instructor), callsOf(student), callsOf(school.admin)];

  function inbox(path: string): JsonObject[] {
    const received: JsonObject[] = [];
    routes.set(path, async (request) => {
      received.push((await request.json()) as JsonObject);
      return new Response(null, { status: 204 });
    });
    return received;
  }
  const [messages, scores] = [inbox("/webhook"), inbox("/column/scores")];
  routes.set("/token", () => Response.json({ access_token: "secret" }));
  const { accessToken } = await administer("identity.createAccessToken", { name: "Grades" });
  await administer("webhooks.createWebhook", {
    url: `${origin}/webhook`,
    eventTypes: ["activity.grades-released", "activity.grades-hidden"],
    accessTokenId: accessToken.id,
  });

  let notified = 0;
  /** What was sent since the last call. It waits far less than LTI's regular comparison does. */
  async function sent() {
    await kernel.kernel.settle();
    kernel.clock.advance(10_000);
    await kernel.kernel.settle();
    await kernel.kernel.settle();
    const before = notified;
    notified = (await study("notifications.listNotifications", {})).items.length;
    return {
      webhooks: messages.splice(0).map(({ type, data }) => [type, data]),
      scores: scores.splice(0).map(({ scoreGiven }) => scoreGiven ?? null),
      notifications: notified - before,
    };
  }
  const launch = (activityId: string) =>
    enter({
      [claim.custom]: { [activityParameter]: activityId },
      [claim.grades]: { scope: [scope.scores], lineitem: `${origin}/column?id=${activityId}` },
    });
  return { kernel, courseId, instructor, student, enter, teach, study, launch, sent };
}
type Course = Awaited<ReturnType<typeof openCourse>>;

/** Work in which the student has 7 points that aren't released yet. */
interface Graded {
  readonly activityId: string;
  release(): Promise<unknown>;
  /** Null if a release can't be undone. */
  readonly hide: (() => Promise<unknown>) | null;
}

async function submit({ kernel }: Course, { token, person }: Course["student"], assignmentId: string) {
  const uploadId = await kernel.upload(`person:${person.id}`, "essay.txt", Buffer.from("Scattering."));
  return kernel.must<{ submissionId: string }>(token, "assignments.submitAssignment", {
    assignmentId,
    uploadId,
  });
}

async function assignment(course: Course, isAnonymous = false): Promise<Graded> {
  const { courseId, student, teach } = course;
  const settings = { courseId, title: "Essay", pointsMax: 10, published: true, isAnonymous };
  const { assignmentId } = await teach("assignments.createAssignment", settings);
  const { submissionId } = await submit(course, student, assignmentId);
  const { work } = await teach("assignments.getSubmission", { submissionId });
  await teach("assignments.gradeSubmission", { submissionId, version: work.version, points: 7 });
  return {
    activityId: assignmentId,
    release: () => teach("assignments.releaseGrades", { assignmentId }),
    hide: () =>
      teach("assignments.hideGrades", { assignmentId, submissionIds: [submissionId], reason: "Early." }),
  };
}

async function quiz({ courseId, teach, study }: Course): Promise<Graded> {
  const content = { type: "short_text", text: "Which star is nearest?", answers: [{ text: "Sun" }] };
  const { itemId } = await teach("question-bank.createItem", { courseId, content });
  const parts = [{ slots: [{ itemId, points: 7 }] }];
  const settings = { courseId, title: "Stars", published: true, reviewGrade: "on_release", parts };
  const { quizId } = await teach("quizzes.createQuiz", settings);
  const { attemptId } = await study("quizzes.startAttempt", { quizId });
  await study("quizzes.saveAnswer", { attemptId, position: 0, sequence: 1, response: { text: "Sun" } });
  await study("quizzes.submitAttempt", { attemptId });
  return {
    activityId: quizId,
    release: () => teach("quizzes.releaseResults", { quizId }),
    hide: () => teach("quizzes.releaseResults", { quizId, released: false }),
  };
}

async function paper(
  { kernel, courseId, instructor, student, teach }: Course,
  isHomework: boolean,
): Promise<Graded> {
  const { examId } = await buildPaperExam(kernel, instructor.token, { courseId, isHomework });
  const { paperId, answerId } = await buildPaper(kernel, examId, student.person.id);
  await teach("paper-exams.gradePaperAnswer", { answerId, version: 1, points: 7 });
  return {
    activityId: examId,
    release: () => teach("paper-exams.returnPapers", { examId }),
    hide: isHomework ? null : () => teach("paper-exams.unmatchPaper", { paperId }),
  };
}

const kinds: Readonly<Record<string, (course: Course) => Promise<Graded>>> = {
  "an assignment": assignment,
  "a quiz": quiz,
  "a paper exam": (course) => paper(course, false),
  "handwritten homework": (course) => paper(course, true),
};

eachStage(
  "releasing grades",
  (stage) => {
    let opened: Promise<Course> | undefined;
    const sharedCourse = () => (opened ??= openCourse(stage()));

    for (const [kind, build] of Object.entries(kinds))
      onSqlite().test(
        `the grade of ${kind} is sent when it's released, and withdrawn when it's hidden`,
        async () => {
          const course = await sharedCourse();
          const { activityId, release, hide } = await build(course);
          const ids = { courseId: course.courseId, activityId };
          await course.launch(activityId);
          const { webhooks, scores } = await course.sent();
          assert.deepEqual([webhooks, scores], [[], []]);
          await release();
          assert.deepEqual(await course.sent(), {
            webhooks: [["activity.grades-released", ids]],
            scores: [7],
            notifications: 1,
          });
          if (hide === null) return;
          await hide();
          assert.deepEqual(await course.sent(), {
            webhooks: [["activity.grades-hidden", ids]],
            scores: [null],
            notifications: 0,
          });
        },
      );

    onSqlite().test("another LMS gets no grade of anonymous work until its names are shown", async () => {
      const course = await sharedCourse();
      const { activityId: assignmentId, release } = await assignment(course, true);
      await submit(course, await course.enter({ sub: "classmate" }), assignmentId);
      await course.launch(assignmentId);
      await release();
      assert.deepEqual((await course.sent()).scores, []);
      await course.teach("assignments.showNames", { assignmentId, reason: "Done." });
      assert.deepEqual((await course.sent()).scores, [7]);
    });
  },
  ["predictions", "skills", "problems", "paper-exams", "notifications", "webhooks"],
);
