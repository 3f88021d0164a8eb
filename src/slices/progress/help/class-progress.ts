/** All students of a course with what they have done, and who may need help. Every page for instructors starts here. */

import { present } from "#base/assert.ts";
import { foldText } from "#base/folding.ts";
import { lastActive } from "#contributions/last-active.ts";
import { gather } from "#kernel/contributions/point.ts";
import { workOfClass } from "#slices/activities/api.ts";
import type { InCourse } from "#slices/courses/api.ts";
import { nameKey, peopleByIds } from "#slices/identity/api.ts";
import { activeVersion } from "#slices/predictions/api.ts";
import { loadPersonalized } from "#slices/skills/api.ts";
import { withPercent } from "../counting.ts";
import { HelpBand, type StudentProgress } from "../schema.ts";
import { readingOfClass, type Sources } from "../sources.ts";
import {
  forecast,
  medianFall,
  medianShare,
  nameFew,
  warningsOf,
  withEvidence,
  withWarnings,
} from "./assessment.ts";
import { type GradedClass, loadClass } from "./class-record.ts";
import { featuresAsOf } from "./features.ts";
import { helpModel } from "./trainable.ts";

export interface AssessedStudent {
  readonly progress: StudentProgress;
  readonly nameKey: string;
  readonly searchKey: string;
  /** A whole number. The lowest needs help most. */
  readonly urgencyKey: number;
  readonly isInactive: boolean;
}

export interface ClassProgress {
  readonly students: readonly AssessedStudent[];
  readonly record: GradedClass;
  /** Anonymous activities that are left out. */
  readonly unnamed: number;
}

/** Takes about twenty queries, and a few more for the grades of each 200 students. */
export async function loadClassProgress(
  sources: Sources,
  found: InCourse,
  now: number,
  among?: ReadonlySet<string>,
): Promise<ClassProgress> {
  const record = await loadClass(sources, found, now);
  const { facts, unnamed } = await factsOfStudents(sources, found.courseId, record, now);
  const people = await peopleByIds(
    sources.db,
    facts.map(({ personId }) => personId),
  );
  const { parameters } = await activeVersion(sources.db, helpModel);
  const features = featuresAsOf(record, now);
  const isPersonalized = await loadPersonalized(sources.db);
  const ofClass = {
    now,
    hasContents: facts.some(({ count }) => count.materials + count.assignments > 0),
    medianShare: medianShare(facts),
    medianFall: medianFall(facts),
  };
  const findings = facts.map((student) => {
    const { personId, late, missing } = student;
    const known = withEvidence(features.get(personId));
    const standing = withEvidence(features.get(personId), "total") && student.standing;
    const warnings = warningsOf({ ...student, standing }, ofClass);
    // The reasons use the same counts of late and missing work that the page shows next to them.
    const explained = known && { ...known, late, missing, due: known.due - known.missing + missing };
    // Without personalization there is no forecast. The fixed rules only repeat what instructors see anyway.
    const assessment = withWarnings(
      forecast(parameters, isPersonalized(personId) ? explained : undefined),
      warnings,
    );
    return { ...assessment, warnings };
  });
  // Students are compared with the whole class, so that a filter never changes who may need help.
  const assessments = nameFew(findings);
  const students = facts.flatMap((student, at): AssessedStudent | [] => {
    const { personId, count, late, missing, lastActiveAt, standing } = student;
    if (among?.has(personId) === false) return [];
    const { band, score, reasons, warnings } = present(assessments[at], "each student is assessed");
    const { name = "", sortName = "" } = people.get(personId) ?? {};
    return {
      progress: {
        student: { personId, name },
        count,
        late,
        missing,
        lastActiveAt,
        totalPercent: standing?.total ?? null,
        reasons: [...reasons],
        band,
      },
      nameKey: nameKey(sortName),
      searchKey: foldText(`${name} ${sortName}`),
      urgencyKey: HelpBand.options.indexOf(band) * 1_000_000 - Math.round(score * 1_000),
      isInactive: warnings.some(({ kind }) => kind === "inactive"),
    };
  });
  return { students, record, unnamed };
}

async function factsOfStudents(sources: Sources, courseId: string, record: GradedClass, now: number) {
  const { db, slices } = sources;
  const students = record.students.filter(({ leftAt }) => leftAt === null);
  const studentIds = students.map(({ personId }) => personId);
  const reading = await readingOfClass(sources, { courseId, studentIds, now });

  const work = await workOfClass({ database: db, slices, now }, courseId, studentIds);
  const active = await gather(lastActive.of(slices), async ({ read }) => [await read(db, courseId)]);
  const facts = students.map(({ personId, since }) => {
    const read = reading.of(personId);
    const done = work.of(personId);
    const moments = [
      ...read.map((each) => each.lastOpenedAt),
      done.lastSubmittedAt,
      ...active.map((each) => each.get(personId)),
    ].filter((at) => at != null);
    return {
      personId,
      since,
      standing: record.standings.get(personId),
      count: withPercent({
        read: sum(read, "read"),
        materials: sum(read, "expected"),
        submitted: done.submitted,
        assignments: done.expected,
      }),
      late: done.late,
      missing: done.missing,
      lastActiveAt: moments.length === 0 ? null : Math.max(...moments),
    };
  });
  return { facts, unnamed: work.unnamed };
}

function sum<Figure extends string>(
  kinds: readonly Record<NoInfer<Figure>, number>[],
  figure: Figure,
): number {
  return kinds.reduce((total, each) => total + each[figure], 0);
}
