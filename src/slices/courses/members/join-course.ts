import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { courseArchived } from "../access/decide-in-course.ts";
import { findCourse } from "../course/courses.ts";
import { Course, joinAttemptsMax, joinAttemptsWindowMs } from "../schema.ts";
import { operation } from "../tables.ts";
import { enroll, enrollmentEndedRefusal, findEnrollment } from "./enrollments.ts";
import { readJoinCode } from "./join-code.ts";

/** Enrolls you as a student with a join code. If you're already in the course, nothing changes. */
export const joinCourse = operation({
  name: "courses.joinCourse",
  summary: "Joins a course as a student, with its join code.",
  kind: "command",
  input: z.strictObject({
    joinCode: z
      .string()
      .min(1)
      .max(40)
      .meta({ description: "The code from the instructor. Case, spaces and hyphens don't matter." }),
  }),
  output: Course,
  policy: signedIn,
  refusals: {
    unknown_join_code: "not_found",
    enrollment_ended: "failed_precondition",
    course_not_open: "failed_precondition",
    course_archived: "failed_precondition",
    course_full: "failed_precondition",
    join_code_off: "failed_precondition",
  },
  examples: [{ summary: "With a code from the instructor", input: { joinCode: "K7WQ-3MXA" } }],
  /** Slows down guessing: wrong codes are counted per person. */
  async prepare({ input, actor, now, read, services }) {
    const { personId } = personOf(actor);
    const key = `courses.joinCourse:${personId}`;
    const limit = { attemptsMax: joinAttemptsMax, windowMs: joinAttemptsWindowMs };
    const retryAfterMs = services.limiter.wait(key, limit, now);
    if (retryAfterMs !== null)
      throw new Refusal("rate_limited", "Too many wrong join codes. Wait a moment, then try again.", {
        retryAfterMs,
      });
    // Counted before it is checked, so that a thousand calls at the same time don't all get through.
    services.limiter.count(key, now);
    const join_code = readJoinCode(input.joinCode);
    const course = await read((db) =>
      db.selectFrom("courses").select("id").where("join_code", "=", join_code).executeTakeFirst(),
    );
    if (course !== undefined) services.limiter.takeBack(key, now);
  },
  async handle(context) {
    const { input, actor, tx } = context;
    const { personId } = personOf(actor);
    const course = await tx
      .selectFrom("courses")
      .selectAll()
      .where("join_code", "=", readJoinCode(input.joinCode))
      .executeTakeFirst();
    if (course === undefined || course.trashed_at !== null || course.staged)
      throw new Refusal(
        "unknown_join_code",
        "No course has this join code. Ask your instructor for the current one.",
        {
          kind: "not_found",
        },
      );
    if (course.join_code_off)
      throw new Refusal(
        "join_code_off",
        "This course's join code is turned off. Ask an instructor to enroll you.",
      );
    if (course.archived_at !== null) throw courseArchived();
    if (!course.published)
      throw new Refusal(
        "course_not_open",
        "This course isn't open yet. Keep the code and try again when your instructor says so.",
      );
    const known = await findEnrollment(tx, course.id, personId);
    // People who were removed from a course can't come back with the public code.
    if (known !== null && known.ended_at !== null) throw enrollmentEndedRefusal();
    if (known === null)
      await enroll(context, {
        courseId: course.id,
        personId,
        role: "student",
        origin: "join_code",
        by: personId,
      });
    return findCourse(tx, actor, course.id);
  },
});
