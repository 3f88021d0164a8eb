import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { notByToken, personOf } from "#kernel/declare/policy.ts";
import {
  addedAccess,
  CreatedPasswordReset,
  forgetWaysIn,
  insertInstructorReset,
  resetLink,
  resetObjection,
} from "#slices/identity/api.ts";
import { studentResetCreated } from "../events.ts";
import { findEnrollment } from "../members/enrollments.ts";
import { instructsCourse } from "../policy.ts";
import { courseIdField, idField } from "../schema.ts";
import { type CoursesTables, operation } from "../tables.ts";

/**
 * Like an admin's reset link, this link leaves private data locked. Unless the instructor is an admin, it also ends the observers and the
 * calendar feed that the account added.
 */
export const createStudentReset = operation({
  name: "courses.createStudentReset",
  summary:
    "Creates a link for choosing a new password, for a student whose account your join code created. It works once, and the student is notified.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, personId: idField("the student") }),
  output: CreatedPasswordReset,
  policy: notByToken(instructsCourse),
  refusals: { only_admins_reset: "forbidden" },
  async handle(context) {
    const { input, actor, tx, emit } = context;
    const { courseId, personId } = input;
    const isHere = (await findEnrollment(tx, courseId, personId))?.ended_at === null;
    const instructorId = personOf(actor).personId;
    const reset = isHere ? await insertInstructorReset(context, { instructorId, personId }) : null;
    // One answer for every reason, because the reason would tell what else the student does at the school.
    if (reset === null)
      throw new Refusal(
        "only_admins_reset",
        "Only an admin can reset this password. You can only do it for accounts that your join code created, that are used for nothing but your courses, and that have no passkey or authenticator app. Signing up must be on for your school.",
        { kind: "forbidden" },
      );
    emit(studentResetCreated, { courseId, personId });
    return { reset };
  },
  secrets: { resetLink: ({ output, services }) => resetLink(output, services) },
});

/**
 * Blocks the reset unless the instructor's own course created the account, and the account is only a student in their courses.
 * Ended enrollments count, because their work and grades are still in the account. So does having taught, because
 * an instructor can make a colleague a student for a minute.
 */
export const beyondOwnCourses = resetObjection(async (database, { instructorId, personId }) => {
  const db = tablesOf<CoursesTables>(database);
  const enrollments = db.selectFrom("enrollments").select(["course_id", "role", "ended_at", "absences"]);
  const taught = await enrollments
    .where("person_id", "=", instructorId)
    .where("role", "=", "instructor")
    .where("ended_at", "is", null)
    .execute();
  const own = new Set(taught.map((row) => row.course_id));
  const admission = await db
    .selectFrom("admissions")
    .select("course_id")
    .where("person_id", "=", personId)
    .executeTakeFirst();
  if (admission === undefined || !own.has(admission.course_id)) return true;
  const theirs = await enrollments.where("person_id", "=", personId).execute();
  return (
    theirs.some((row) => row.role !== "student" || !own.has(row.course_id)) ||
    theirs.some((row) => row.absences.some(({ taught }) => taught)) ||
    theirs.every((row) => row.ended_at !== null)
  );
});

/** Anyone can have made an account with a join code, so nothing that it signs in with may follow it into a merge. */
export const signedUpWaysIn = addedAccess(async ({ tx }, personId) => {
  const admissions = tablesOf<CoursesTables>(tx).selectFrom("admissions").select("course_id");
  if ((await admissions.where("person_id", "=", personId).executeTakeFirst()) !== undefined)
    await forgetWaysIn(tx, personId);
});
