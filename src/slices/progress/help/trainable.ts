/** Lets the school train the model on its own past courses. */

import type { GradeStanding } from "#contributions/gradebook.ts";
import { translatable } from "#shared/languages.ts";
import { courseOffering, liveCourseIds, studentEnrollments } from "#slices/courses/api.ts";
import type { ExampleSource, TrainableModel } from "#slices/predictions/api.ts";
import { totalsOf } from "../sources.ts";
import { usualPassingGrade } from "./assessment.ts";
import { type GradedClass, gradedClass } from "./class-record.ts";
import { featureNames, isDone, type StudentRecord } from "./features.ts";
import {
  examplesOnDay,
  type FinishedClass,
  HelpParameters,
  predict,
  shippedParameters,
  train,
  trainingDays,
} from "./model.ts";

/** How many students are loaded together. Each student takes a row for every column of the gradebook. */
const studentsAtOnce = 100;

export const helpModel: TrainableModel<HelpParameters> = {
  name: "who-needs-help",
  title: translatable("Who needs help"),
  description:
    "Forecasts who will fail or leave a course, from submissions and grades. Instructors see an order and reasons, never a percentage.",
  exampleNoun: translatable("forecasts in past courses"),
  format: 1,
  featureNames,
  parametersSchema: HelpParameters,
  shipped: shippedParameters,
  examplesMin: 600,
  holdOut: "latest",
  // About where the medium band starts.
  threshold: 0.43,
  async *examples(source) {
    for (const courseId of await source.read(liveCourseIds)) {
      const finished = await finishedClass(source, courseId);
      if (finished !== null) for (const day of trainingDays) yield examplesOnDay(finished, day);
    }
  },
  train,
  predict,
};

/** Null unless the course was archived or its term has ended, and it has grades that tell who passed. */
async function finishedClass(source: ExampleSource, courseId: string): Promise<FinishedClass | null> {
  const { read, slices, asOf } = source;
  const offering = await read((db) => courseOffering(db, courseId));
  const endedAt = Math.min(offering?.archivedAt ?? Infinity, offering?.term?.until ?? Infinity);
  if (offering === null || endedAt > asOf) return null;
  const enrollments = await read((db) => studentEnrollments(db, courseId));
  const standings = new Map<string, GradeStanding>();
  for (let from = 0; from < enrollments.length; from += studentsAtOnce) {
    const studentIds = enrollments.slice(from, from + studentsAtOnce).map(({ personId }) => personId);
    const some = await read((db) => totalsOf({ db, slices }, { courseId, studentIds, now: asOf }));
    for (const [studentId, standing] of some) standings.set(studentId, standing);
  }
  if (![...standings.values()].some(({ total }) => total !== null)) return null;
  const record = gradedClass(enrollments, standings, offering.term?.from);
  const unsuccessful = record.students.filter((student) => wasUnsuccessful(student, record, endedAt));
  return {
    ...record,
    courseId,
    code: offering.codeKey,
    endedAt,
    unsuccessful: new Set(unsuccessful.map(({ personId }) => personId)),
  };
}

/**
 * Whether a student failed or left. Leaving counts only while work was still due, because schools often end all
 * enrollments with the term. Totals can ignore missing work, so lacking most of it counts as failing too.
 */
function wasUnsuccessful(student: StudentRecord, { standings }: GradedClass, endedAt: number): boolean {
  const { total = null, passingGrade = null } = standings.get(student.personId) ?? {};
  const due = student.work.filter(({ dueAt }) => dueAt !== null && dueAt <= endedAt);
  const missing = due.filter((work) => !isDone(work));
  const leftEarly = missing.some(({ dueAt }) => (student.leftAt ?? Infinity) < (dueAt ?? 0));
  return leftEarly || missing.length * 2 > due.length || (total ?? 100) < (passingGrade ?? usualPassingGrade);
}
