/** How the instructor adds each kind of work. */
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { scope } from "#slices/lti/protocol/claims.ts";
import { addSamplePackage } from "#slices/scorm/fixtures.ts";
import { buildSurvey } from "#slices/surveys/fixtures.ts";
import type { Course } from "./course.ts";
import type { WorkKind } from "./kept-term.ts";

export function adding({ term, courseId, itemId, addQuestion, threads, note, idOf }: Course) {
  const { teach, toolId } = term;
  const add = async (kind: WorkKind, title: string, field: string, operation: string, input: JsonObject) =>
    note(kind, title, await term.create(title, field, operation, { title, ...input }));
  return {
    assignment: (title: string, settings: JsonObject) =>
      add("assignment", title, "assignmentId", "assignments.createAssignment", {
        ...{ courseId, pointsMax: 100, acceptsText: true, published: true },
        ...settings,
      }),
    async discussion(title: string, dueAt: number) {
      const { threadId, assignmentId } = await teach<{ threadId: string; assignmentId: string }>(
        "forum.startDiscussion",
        { courseId, title, body: "What do you think?", grading: { pointsMax: 10, dueAt } },
      );
      term.names.set(threadId, `${title} thread`);
      threads.set(title, threadId);
      note("assignment", title, assignmentId);
    },
    quiz: (title: string, settings: JsonObject) =>
      add("quiz", title, "quizId", "quizzes.createQuiz", {
        ...{ courseId, isGraded: true, published: true, parts: [{ slots: [{ itemId, points: 20 }] }] },
        reviewAnswers: "after_submit",
        ...settings,
      }),
    survey: async (title: string, settings: JsonObject) =>
      note("survey", title, await buildSurvey(teach, { courseId, title, isAnonymous: false, ...settings })),
    /** A game gets a question of its own, because it must not give away the answers of other graded work. */
    game: async (title: string, settings: JsonObject) =>
      add("game", title, "gameId", "games.createGame", {
        ...{
          courseId,
          itemIds: [await addQuestion(`Guess the number of ${title}.`)],
          settings: { pace: "homework" },
          isGraded: true,
        },
        ...settings,
      }),
    review: (title: string, of: string, settings: JsonObject = {}) =>
      add("review", title, "roundId", "reviews.setReviewRound", {
        ...{ assignmentId: idOf(of), version: 0, reviewsEach: 1, days: 7, anonymous: true, points: 5 },
        ...settings,
      }),
    async class(title: string, startsAt: number, settings: JsonObject = {}) {
      const input = { courseId, title, isInRoom: true, startsAt, endsAt: startsAt + hourMs, ...settings };
      const { items } = await teach<{ items: [{ classId: string }] }>("live-classes.createClass", input);
      note("class", title, items[0].classId);
    },
    async attendance(title: string) {
      await teach("live-classes.setAttendanceGrading", { courseId, title, points: 10 });
      const { columns } = await teach<{ columns: { columnId: string; title: string }[] }>(
        "grades.getGradebook",
        { courseId },
      );
      for (const column of columns) if (column.title === title) note("column", title, column.columnId);
    },
    async scorm(title: string, settings: JsonObject = {}, createdAt?: number) {
      const sample = { courseId, title, isPublished: false, number: term.names.size, createdAt };
      const packageId = note("scorm", title, await addSamplePackage(term.school().kernel, sample));
      await teach("scorm.updateScormPackage", { packageId, version: 1, published: true, ...settings });
    },
    async link(title: string, isPublished = true) {
      const linkId = await add("link", title, "linkId", "lti.addToolLink", { courseId, toolId });
      if (isPublished) await teach("lti.updateToolLink", { linkId, isPublished });
    },
    /** A line item is a gradebook column that the LTI tool adds, and not the instructor. */
    async lineItem(label: string, { link, dueAt }: { readonly link?: string; readonly dueAt?: number }) {
      const item = {
        ...{ label, scoreMaximum: 25 },
        ...(link === undefined ? {} : { resourceLinkId: idOf(link) }),
        ...(dueAt === undefined ? {} : { endDateTime: new Date(dueAt).toISOString() }),
      };
      const input = { toolId, courseId, scope: scope.lineItems, lineItemId: null, item };
      note("column", label, (await term.asLyceum<{ id: string }>("lti.saveLineItem", input)).id);
    },
    column: (title: string, settings: JsonObject = {}) =>
      add("column", title, "columnId", "grades.addGradeColumn", {
        ...{ courseId, pointsMax: 50, posted: true },
        ...settings,
      }),
  };
}

/** Adds one of every kind of work, with `unit` at the end of their titles, and a module for them. */
export async function addEveryKind(
  course: Course,
  unit: number,
  { classAt, dueAt }: { readonly classAt: number; readonly dueAt: number },
): Promise<void> {
  const add = adding(course);
  await add.assignment(`Essay ${unit}`, { dueAt, latePolicy: "per_day", latePercent: 10 });
  await add.review(`Review ${unit}`, `Essay ${unit}`);
  await add.assignment(`Project ${unit}`, { dueAt, groupSetId: course.groupSetId });
  await add.discussion(`Debate ${unit}`, dueAt);
  await add.quiz(`Quiz ${unit}`, { closesAt: dueAt, attemptsMax: 2 });
  await add.survey(`Survey ${unit}`, { closesAt: dueAt, points: 2 });
  await add.game(`Game ${unit}`, { closesAt: dueAt });
  await add.class(`Class ${unit}`, classAt);
  if (unit === 1) await add.attendance("Attendance");
  await add.scorm(`Lesson ${unit}`);
  await add.link(`Lab ${unit}`);
  await add.lineItem(`Lab score ${unit}`, { link: `Lab ${unit}`, dueAt });
  await add.column(`Oral ${unit}`);
  const moduleId = await course.addModule(`Unit ${unit}`);
  await course.place(moduleId, ...["Essay", "Quiz", "Lesson", "Lab"].map((title) => `${title} ${unit}`));
  await course.addPageAfter(`Essay ${unit}`, moduleId);
}
