/** Where people come across packages: in modules, in the gradebook, in the audit trail and in explanations of access. */

import { courseContents } from "#contributions/contents.ts";
import { gradedWork, gradeKey, type StudentGrade, ungraded } from "#contributions/grades.ts";
import { on } from "#kernel/declare/event.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { loadResults } from "./attempts/results.ts";
import { packageDeleted, packageFinished, packageSaved } from "./events.ts";
import { getScormPackage } from "./package/get-scorm-package.ts";
import { hasAttempts, isGraded, packagesIn, selectPackages } from "./package/packages.ts";
import { updateScormPackage } from "./package/update-scorm-package.ts";
import { packageSubject as about } from "./subjects.ts";

export const packageThing: ThingKind = {
  kind: about.kind,
  async named(database, ids) {
    const rows = await selectPackages(database).where("id", "in", ids).execute();
    return new Map(rows.map((row) => [row.id, { title: row.title, courseId: row.course_id }]));
  },
};

export const packageActs = actsOn({
  kind: about.kind,
  acts: [
    { act: "see", operation: getScormPackage, input: ({ id }) => ({ packageId: id }) },
    { act: "change", operation: updateScormPackage, input: ({ id }) => ({ packageId: id, version: 1 }) },
  ],
});

export const packagesInContents = courseContents({
  about,
  inCourse: async (database, courseId) =>
    (await packagesIn(database, courseId)).map(({ id, published }) => ({ id, isDraft: !published })),
  changes: [
    on([packageSaved], ({ courseId, packageId: id, isPublished }) => ({
      courseId,
      id,
      change: isPublished ? "published" : "drafted",
    })),
    on([packageDeleted], ({ courseId, packageId: id }) => ({ courseId, id, change: "deleted" })),
    on([packageFinished], ({ courseId, packageId: id, studentId }) => ({
      courseId,
      id,
      change: "completed",
      studentIds: [studentId],
      hidesNames: false,
    })),
  ],
});

/** A package shows its score itself, so there is nothing to release. */
export const packageColumns = gradedWork({
  about,
  gradingPath: about.path,
  inCourse: async (database, courseId) =>
    (await packagesIn(database, courseId)).map((row) => ({
      id: row.id,
      title: row.title,
      hundredthsMax: row.points_max_hundredths,
      counts: isGraded(row),
      dueAt: null,
      isDraft: !row.published,
      isStarted: () => hasAttempts(database, row),
      loadText: async () => row.description,
    })),
  async grades(database, { courseId, studentIds }) {
    const grades = new Map<string, StudentGrade>();
    for (const row of await packagesIn(database, courseId)) {
      if (row.points_max_hundredths === 0) continue;
      const resultOf = await loadResults(database, row, studentIds);
      for (const studentId of studentIds) {
        const { hundredths, finishedAt } = resultOf(studentId);
        if (finishedAt === null) continue;
        const graded = {
          hundredths,
          gradedAt: finishedAt,
          submittedAt: finishedAt,
          isReleased: true,
          isSubmitted: true,
        };
        grades.set(gradeKey(row.id, studentId), { ...ungraded, ...graded });
      }
    }
    return grades;
  },
});
