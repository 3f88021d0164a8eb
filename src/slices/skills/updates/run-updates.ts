/** Does the updates that are due: those of students right here, and those of whole courses in jobs. */

import { dayMs, minuteMs } from "#base/time-units.ts";
import { guideVersion } from "#engines/guide/topics.ts";
import { restUntilDue, type ScheduleRun } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import { updateWaitingJob } from "#kernel/jobs/job-queue.ts";
import { liveCourseIds } from "#slices/courses/api.ts";
import { deriveSkills } from "../deriving/derive-skills.ts";
import { masteryUpdated } from "../events.ts";
import { studentsAtOnce } from "../mastery/class-answers.ts";
import { calculateStudents, recomputeClass, saveStudents } from "../mastery/recompute.ts";
import { type SkillsTables, type SkillUpdatesTable, schedule } from "../tables.ts";
import { completeUpdate, requestUpdate } from "./requests.ts";

type Run = ScheduleRun<SkillsTables>;

const requestsPerStep = 300;

export const runUpdates = schedule({
  name: "skills.runUpdates",
  everyMs: 500,
  async run(run) {
    const due = await run.read((db) =>
      db
        .selectFrom("skill_updates")
        .selectAll()
        .where("due_at", "<=", run.now)
        .orderBy("due_at")
        .limit(studentsAtOnce)
        .execute(),
    );
    if (due.length === 0) return restUntilDue(run.read, "skill_updates", "due_at");
    const students = due.filter(({ kind }) => kind === "student");
    for (const [courseId, updates] of Map.groupBy(students, (update) => update.course_id))
      await updateStudents(run, courseId, updates);
    for (const update of due) {
      if (update.kind === "school") await updateSchool(run, update);
      else if (update.kind !== "student") await run.write((step) => startJob(step, update));
    }
    return due.length === studentsAtOnce;
  },
});

async function updateStudents(
  run: Run,
  courseId: string,
  updates: readonly SkillUpdatesTable[],
): Promise<void> {
  const studentIds = updates.map((update) => update.person_id);
  const { slices } = run.services;
  const calculated = await run.read((db) =>
    calculateStudents(db, { slices, courseId, studentIds, now: run.now }),
  );
  await run.write(async (step) => {
    for (const update of updates) await completeUpdate(step.tx, update);
    const changed = await saveStudents(step, courseId, calculated);
    for (const studentId of changed) step.emit(masteryUpdated, { courseId, studentId });
    // The difficulties follow the class's answers once a day.
    if (changed.length > 0)
      await requestUpdate(step.tx, { courseId, kind: "class", dueAt: step.now + dayMs });
  });
}

/** A large class takes a minute, and each edit of a quiz asks for it. So a course has one waiting job of each kind. */
async function startJob({ tx, enqueue }: Step<SkillsTables>, update: SkillUpdatesTable): Promise<void> {
  if (!(await completeUpdate(tx, update))) return;
  const courseId = update.course_id;
  if (update.kind === "class") {
    if (!(await updateWaitingJob(tx, recomputeClass, { courseId })))
      await enqueue(recomputeClass, { courseId });
  } else {
    const input = { courseId, position: await eventLogEnd(tx) };
    if (!(await updateWaitingJob(tx, deriveSkills, input))) await enqueue(deriveSkills, input);
  }
}

async function updateSchool(run: Run, update: SkillUpdatesTable): Promise<void> {
  await requestForCourses(run, "class", await run.read(liveCourseIds));
  await run.write(({ tx }) => completeUpdate(tx, update));
}

/** When a release raises `guideVersion`, courses need new skills, and no event says so. */
export const findOlderCourses = schedule({
  name: "skills.findOlderCourses",
  everyMs: 60 * minuteMs,
  async run(run) {
    const older = await run.read(async (db) => {
      const derived = db
        .selectFrom("skill_courses")
        .select("course_id")
        .where("guide_version", ">=", guideVersion);
      const waiting = db.selectFrom("skill_updates").select("course_id").where("kind", "=", "skills");
      const known = new Set((await derived.union(waiting).execute()).map((row) => row.course_id));
      return (await liveCourseIds(db)).filter((id) => !known.has(id));
    });
    await requestForCourses(run, "skills", older);
    return false;
  },
});

/** Newest first, and ten a second, so that an answer's update doesn't wait behind thousands of courses. */
async function requestForCourses(
  run: Run,
  kind: "skills" | "class",
  courseIds: readonly string[],
): Promise<void> {
  const requests = courseIds
    .toReversed()
    .map((courseId, at) => ({ courseId, kind, dueAt: run.now + at * 100 }));
  for (let start = 0; start < requests.length; start += requestsPerStep)
    await run.write(async ({ tx }) => {
      for (const request of requests.slice(start, start + requestsPerStep)) await requestUpdate(tx, request);
    });
}
