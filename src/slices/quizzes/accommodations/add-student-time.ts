import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import {
  extensionsOf,
  gradesOfExtension,
  minutesMax,
  noExtras,
  saveExtension,
} from "#slices/activities/api.ts";
import { roleOf } from "#slices/courses/api.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { isRunning } from "../attempts/holder.ts";
import { accommodationGranted } from "../events.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { withinAssistantLimits } from "../quiz/assistant-limits.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { attemptsToReopen, reopenAttempt } from "./add-time.ts";
import { noDeadline } from "./no-effect.ts";
import { deadlineOf, loadRules, windowAt } from "./rules.ts";

/** Adds to the student's accommodation for the quiz, so that a proctor can't overwrite what they already have. */
export const addStudentTime = operation({
  name: "quizzes.addStudentTime",
  summary: "Gives one student more minutes for a quiz, and reopens their attempt if its time had run out.",
  kind: "command",
  assistantsMay: "give extensions",
  priority: "high",
  input: z.strictObject({
    quizId: quizIdField,
    studentId: personField("the student"),
    minutes: z.int().min(1).max(minutesMax),
  }),
  output: z.object({}),
  policy: isStaffOfQuiz,
  changesGrades: ({ input, found: { courseId }, ...school }) =>
    gradesOfExtension(school, { courseId, activityId: input.quizId, ownerId: input.studentId }),
  async handle(context) {
    const {
      input: { quizId, studentId, minutes },
      found: { row: quiz, courseId },
      tx,
      now,
      emit,
    } = context;
    if ((await roleOf(tx, courseId, studentId)) !== "student")
      throw invalidField("studentId", "This course doesn't have this student.");
    const before = await loadRules(tx, quiz, studentId);
    if (deadlineOf(before, now) === null) throw invalidField("minutes", noDeadline);
    if (before.extraMinutes + minutes > minutesMax)
      throw invalidField("minutes", `A time limit can be at most ${minutesMax} minutes. Add fewer.`);
    await withinAssistantLimits(context, async (reopens) => {
      const own =
        (await extensionsOf(tx, { ownerId: studentId })).find((row) => row.scope_id === quizId) ?? noExtras;
      await saveExtension(
        context,
        { course_id: courseId, scope_id: quizId, owner_id: studentId },
        {
          ...own,
          extra_minutes: own.extra_minutes + minutes,
          closes_at: own.closes_at === null ? null : own.closes_at + minutes * minuteMs,
        },
      );
      const rules = await loadRules(tx, quiz, studentId);
      const attempts = await attemptsOf(tx, quizId, studentId);
      const hasTime =
        attempts.length === 0
          ? windowAt(rules, now) !== "closed"
          : attempts.some((row) => isRunning(row, rules, now));
      if (hasTime) return;
      const ended = (await attemptsToReopen(tx, quiz, now)).find((row) => row.student_id === studentId);
      if (ended === undefined)
        throw invalidField(
          "minutes",
          "The student still couldn't continue. Add more minutes, or allow another attempt under Accommodations.",
        );
      await reopenAttempt(tx, ended.id);
      reopens(quizId);
    });
    emit(accommodationGranted, { quizId, courseId, studentId });
    return {};
  },
});
