import { z } from "zod";
import { startOfToday } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { isLocked } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  attendedCourses,
  closedAmong,
  courseIdField,
  onlyMembers,
  optionalCoursePolicy,
} from "#slices/courses/api.ts";
import { isPersonalized } from "#slices/skills/api.ts";
import type { Practicing } from "../questions/catalog.ts";
import { Week } from "../schema.ts";
import { operation } from "../tables.ts";
import { findStep } from "./find-step.ts";
import { isWeekDone, NextStep } from "./next-steps.ts";
import { loadProfile, loadWeek } from "./profile.ts";

/** For the school's home page, the newest courses are considered. Each course's own home page has its step too. */
const coursesMax = 6;

export const getNextStep = operation({
  name: "practice.getNextStep",
  summary: "Suggests the next thing to do, in one course or in all that you take, and says why.",
  kind: "read",
  priority: "low",
  underView: "closed",
  input: z.strictObject({ courseId: courseIdField.optional() }),
  output: z
    .object({
      step: NextStep.nullable().meta({ description: "Null if there is nothing to suggest." }),
      courseTitle: z.string(),
      isLogged: z
        .boolean()
        .meta({ description: "False until `recordSuggestion` has been told today that it was shown." }),
      offersOnboarding: z.boolean().meta({ description: "Whether you have yet to set your goals." }),
      week: Week,
      isWeekDone: z.boolean(),
    })
    .meta({ id: "NextStepCard" }),
  policy: optionalCoursePolicy(onlyMembers),
  async handle(context) {
    const { db, actor, now, input } = context;
    const { step, courses, personalized, profile, week } = await chooseNextStep(context, input.courseId);
    const logged =
      personalized &&
      step &&
      (await db
        .selectFrom("practice_suggestions")
        .select("outcome")
        .where("course_id", "=", step.courseId)
        .where("person_id", "=", personOf(actor).personId)
        .where("day", "=", startOfToday(now) / dayMs)
        .where("step_id", "=", step.stepId)
        .executeTakeFirst());
    return {
      step,
      courseTitle: courses.find(({ courseId }) => courseId === step?.courseId)?.title ?? "",
      isLogged: !personalized || logged !== undefined,
      offersOnboarding: personalized && profile === null && step !== null,
      week,
      isWeekDone: isWeekDone(week),
    };
  },
});

/** The one suggestion, for every page that makes one. Without `courseId`, all of the student's courses are considered. */
export async function chooseNextStep(
  { db, actor, slices, now }: Pick<Practicing, "db" | "slices" | "now"> & { readonly actor: Actor },
  courseId: string | undefined,
) {
  const { personId: studentId } = personOf(actor);
  const attended = await attendedCourses(db, actor, courseId);
  const courses = attended.filter(({ studies, isArchived }) => studies && !isArchived).slice(-coursesMax);
  const closed = await closedAmong({ database: db, actor, now, slices }, courses);
  const courseIds = courses
    .map((course) => course.courseId)
    .filter((id) => !closed.some((book) => book.courseId === id));
  const locked = isLocked(actor);
  const personalized = !locked && (await isPersonalized(db, studentId));
  const profile = locked ? null : await loadProfile(db, studentId);
  const week = locked ? { minutes: 0, goalMinutes: null } : await loadWeek({ db, studentId, now }, profile);
  const goal = personalized ? (profile?.goal ?? null) : null;
  const attending = { db, slices, courseIds, studentId, now, isForGraders: false };
  const { step, studying } = await findStep(attending, actor, { personalized, goal, week });
  return { step, courses, personalized, profile, week, studying };
}
