/** Calculates and stores the mastery of students: a few after their answers, or a whole class from the beginning. */

import { setImmediate } from "node:timers/promises";
import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import { exactTime } from "#base/time.ts";
import type { Database } from "#engines/store/port.ts";
import type { Step } from "#kernel/declare/step.ts";
import { courseTimeZone, isLiveCourse, rolesIn, studentIdsOf } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { job, type SkillsTables, type StudentMasteryTable } from "../tables.ts";
import { requestUpdate, skillsLane } from "../updates/requests.ts";
import { countClassAnswers, studentsAtOnce } from "./class-answers.ts";
import { loadCourseModel } from "./course-model.ts";
import { loadSkillAssigner, type StudentsQuestion, shownEvidence } from "./evidence.ts";
import { foldMastery } from "./fold.ts";
import { daysColumn, skillsColumn } from "./stored-mastery.ts";

interface CalculatedStudent {
  readonly row: StudentMasteryTable;
  /** When to calculate again, because results appear by their date. Infinity for never. */
  readonly nextAt: number;
}

export async function calculateStudents(
  database: Database,
  question: StudentsQuestion,
): Promise<CalculatedStudent[]> {
  const { courseId, now } = question;
  if (!(await isLiveCourse(database, courseId))) return [];
  const model = await loadCourseModel(database, courseId);
  const assign = await loadSkillAssigner(database, courseId);
  const timeZone = await courseTimeZone(database, courseId);
  return [...(await shownEvidence(database, question))].map(([studentId, { evidence, nextAt }]) => ({
    nextAt,
    row: {
      course_id: courseId,
      person_id: studentId,
      skills: skillsColumn(foldMastery(model, assign(evidence)).skills),
      days: daysColumn(evidence, timeZone),
      calculated_at: exactTime(now),
    },
  }));
}

/** Returns the students whose mastery has changed. A later calculation is never replaced by an earlier one. */
export async function saveStudents(
  { tx }: Step<SkillsTables>,
  courseId: string,
  students: readonly CalculatedStudent[],
): Promise<string[]> {
  const ids = students.map(({ row }) => row.person_id);
  if (ids.length === 0 || !(await isLiveCourse(tx, courseId))) return [];
  // Someone may have left or been erased since the calculation.
  const roles = await rolesIn(tx, courseId, [...(await peopleByIds(tx, ids)).keys()]);
  const rows = await tx
    .selectFrom("student_mastery")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("person_id", "in", ids)
    .execute();
  const changed: string[] = [];
  for (const { row, nextAt } of students) {
    const { person_id: studentId, skills, days, calculated_at } = row;
    if (roles.get(studentId) !== "student") continue;
    if (nextAt < Infinity) await requestUpdate(tx, { courseId, kind: "student", studentId, dueAt: nextAt });
    const stored = rows.find(({ person_id }) => person_id === studentId);
    if ((stored?.calculated_at ?? 0) > calculated_at) continue;
    if (isSameJson([skills, days], [stored?.skills ?? {}, stored?.days ?? []])) continue;
    await tx
      .insertInto("student_mastery")
      .values(row)
      .onConflict((conflict) =>
        conflict.columns(["course_id", "person_id"]).doUpdateSet({ skills, days, calculated_at }),
      )
      .execute();
    changed.push(studentId);
  }
  return changed;
}

/** Goes through the evidence twice: to count the difficulty of each skill, then to fold with those. */
export const recomputeClass = job({
  name: "skills.recomputeClass",
  title: "Recompute the mastery of a class",
  lane: skillsLane,
  inputSchema: z.object({ courseId: z.string() }),
  async run({ input: { courseId }, read, write, progress, services: { slices }, now: startedAt }) {
    progress(0, "Counting answers");
    const counts = await countClassAnswers({ read, slices, asOf: startedAt }, courseId);
    let now = await write(async (step) => {
      await step.tx
        .updateTable("skill_courses")
        .set({ counts: Object.fromEntries(counts) })
        .where("course_id", "=", courseId)
        .execute();
      return step.now;
    });
    const all = [...(await read((db) => studentIdsOf(db, courseId)))];
    for (let start = 0; start < all.length; start += studentsAtOnce) {
      progress(0.5 + start / all.length / 2, `${start} of ${all.length} students`);
      const question = { slices, courseId, studentIds: all.slice(start, start + studentsAtOnce), now };
      const calculated = await read((db) => calculateStudents(db, question));
      await setImmediate();
      now = await write(async (step) => {
        await saveStudents(step, courseId, calculated);
        return step.now;
      });
    }
    return { students: all.length };
  },
});
