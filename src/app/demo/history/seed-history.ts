/**
 * Adds a class with five weeks of history to the demo school, so that skills, practice and insights have something to
 * show. It takes seconds, so tests only get it if they ask.
 */

import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { MaterialsTables } from "#slices/materials/tables.ts";
import type { NotificationsTables } from "#slices/notifications/tables.ts";
import { updateSkillsNow } from "#slices/skills/api.ts";
import { backdateEnrollments } from "../backdate.ts";
import { createCourse } from "../create-course.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { people } from "../school.ts";
import { historyCourse, knownStudents, newStudents, startedDaysAgo } from "./class.ts";
import { instructor, type SeededWeek, seedWeeks } from "./seed-course.ts";
import { seedHelp } from "./seed-help.ts";
import { seedPractice } from "./seed-practice.ts";
import { seedPredictions } from "./seed-predictions.ts";
import { seedPrivacy } from "./seed-privacy.ts";
import { SimulatedStudent } from "./seed-student.ts";
import { seedTests } from "./seed-tests.ts";

export interface DemoHistory {
  /** The admin, the instructor and all students of the course are signed in. */
  readonly caller: DemoCaller;
  readonly courseId: string;
  readonly weeks: readonly SeededWeek[];
  readonly now: number;
}

export async function seedHistory(caller: DemoCaller): Promise<void> {
  const { kernel } = caller;
  const now = Date.now();
  for (const { email } of [people.rowan, people.ines, ...knownStudents]) await caller.signIn(email);
  for (const student of newStudents) await caller.addPerson(people.rowan.email, student);
  const courseId = await createCourse(caller, instructor, historyCourse);
  const weeks = await seedWeeks(caller, courseId, now - startedDaysAgo * dayMs);
  const students = [...knownStudents, ...newStudents];
  for (const { email } of students)
    await caller.call(instructor, "courses.enrollPerson", { courseId, email, role: "student" });
  const simulated = students.map((student, seed) => new SimulatedStudent(caller, student, seed + 1));
  // On SQLite, commands that come together share commits. On PostgreSQL they would conflict, while its tables are tiny.
  if (kernel.store.engine === "sqlite") await Promise.all(simulated.map((each) => each.study(weeks, now)));
  else for (const each of simulated) await each.study(weeks, now);
  await seedTests(caller, courseId, now);
  await kernel.settle();
  const history = { caller, courseId, weeks, now };
  await backdateCourse(history);
  await updateSkillsNow(kernel, courseId);
  await seedPractice(history);
  await seedPredictions(history);
  await seedHelp(history);
  await seedPrivacy(history);
}

/** Moves the course's enrollments and materials into the past, and deletes its notifications, which would look new. */
async function backdateCourse({ caller, courseId, weeks, now }: DemoHistory): Promise<void> {
  await backdateEnrollments(caller.kernel, courseId, now - (startedDaysAgo + 2) * dayMs);
  await caller.kernel.store.write(async ({ database }) => {
    const db = tablesOf<MaterialsTables & NotificationsTables>(database);
    await db.deleteFrom("notifications").where("course_id", "=", courseId).execute();
    for (const { materialId, startsAt } of weeks)
      await db
        .updateTable("materials")
        .set({ created_at: startsAt, updated_at: startsAt, released_at: startsAt })
        .where("id", "=", materialId)
        .execute();
  });
}
