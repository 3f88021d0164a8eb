/** Reads what the model knows about a class from the store. Live use and training both start here. */
import { median } from "simple-statistics";
import type { GradeStanding } from "#contributions/gradebook.ts";
import {
  courseOffering,
  type InCourse,
  type StudentEnrollment,
  studentEnrollments,
  visibleStudents,
} from "#slices/courses/api.ts";
import { type Sources, totalsOf } from "../sources.ts";
import type { ClassRecord } from "./features.ts";

export interface GradedClass extends ClassRecord {
  /** By student. Empty without a gradebook. */
  readonly standings: ReadonlyMap<string, GradeStanding>;
}

/**
 * Students who have left are included, because they belong to the class as it was earlier. A limited assistant's class is
 * their sections, because comparisons would show how the others do.
 */
export async function loadClass(sources: Sources, found: InCourse, now: number): Promise<GradedClass> {
  const { courseId } = found;
  const visible = await visibleStudents(sources.db, found);
  const everyone = await studentEnrollments(sources.db, courseId);
  const enrollments = everyone.filter(({ personId }) => visible?.has(personId) ?? true);
  const studentIds = enrollments.map(({ personId }) => personId);
  const standings = await totalsOf(sources, { courseId, studentIds, now });
  const termStart = (await courseOffering(sources.db, courseId))?.term?.from;
  return gradedClass(enrollments, standings, termStart);
}

/** A class starts with its term, or later, once half of its students have joined. */
export function gradedClass(
  enrollments: readonly StudentEnrollment[],
  standings: ReadonlyMap<string, GradeStanding>,
  termStart = 0,
): GradedClass {
  const joined = enrollments.length === 0 ? 0 : median(enrollments.map(({ since }) => since));
  return {
    startedAt: Math.max(termStart, joined),
    students: enrollments.map((student) => ({
      ...student,
      work: standings.get(student.personId)?.work ?? [],
    })),
    standings,
  };
}
