import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { exactTime } from "#base/time.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, membersInCourse, sectionFilterField, visibleStudents } from "#slices/courses/api.ts";
import { type AssessedStudent, loadClassProgress } from "./help/class-progress.ts";
import { seesEverybodysProgress } from "./policy.ts";
import { ProgressFilter, ProgressSort, StudentProgress } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Lists students with what they have read and submitted, students who need help most first. That is calculated for the
 * whole course, so that each order and filter is right on every page.
 */
export const listStudentProgress = operation({
  name: "progress.listStudentProgress",
  summary:
    "Lists the students of a course and what they've read and submitted, students who may need help first.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({
    courseId: courseIdField,
    sectionId: sectionFilterField,
    filter: ProgressFilter.default("all"),
    sort: ProgressSort.default("behind"),
    search: z.string().max(100).default("").meta({ description: "Part of a name." }),
    groupId: z.string().max(64).optional().meta({ description: "Return only members of this group." }),
    ...pageFields,
  }),
  output: pageOf(StudentProgress).extend({
    students: z.int().meta({ description: "The number of students in the course." }),
    behind: z.int().meta({ description: "The number of students who may need help." }),
    unnamed: z
      .int()
      .meta({ description: "The number of assignments left out because they're graded anonymously." }),
  }),
  policy: seesEverybodysProgress,
  async handle({ input, found, db, now, slices }) {
    const { courseId, filter, sort, limit } = input;
    const among = await visibleStudents(db, found, input.sectionId);
    const { students, unnamed } = await loadClassProgress({ db, slices }, found, exactTime(now), among);
    const search = foldText(input.search.trim());
    const members = input.groupId === undefined ? null : await membersInCourse(db, courseId, input.groupId);
    const after = input.cursor === undefined ? null : decodeCursor(input.cursor, ["integer", "text", "text"]);
    const rest = students
      .filter((one) => fits(one, filter) && one.searchKey.includes(search))
      .filter(({ progress }) => members == null || members.has(progress.student.personId))
      .map((one) => ({ one, key: [keyOf(one, sort), one.nameKey, one.progress.student.personId] as const }))
      .filter(({ key }) => after === null || compare(key, after) > 0)
      .sort((one, other) => compare(one.key, other.key));
    return {
      ...cutPage(
        rest.slice(0, limit + 1),
        limit,
        ({ key }) => key,
        ({ one }) => one.progress,
      ),
      students: students.length,
      behind: students.filter((one) => fits(one, "behind")).length,
      unnamed,
    };
  },
});

function fits(
  { progress: { reasons, missing }, isInactive }: AssessedStudent,
  filter: ProgressFilter,
): boolean {
  switch (filter) {
    case "all":
      return true;
    case "behind":
      return reasons.length > 0;
    case "missing":
      return missing > 0;
    case "inactive":
      return isInactive;
  }
}

/** Ascending: the most urgent comes first. */
function keyOf({ progress: one, urgencyKey }: AssessedStudent, sort: ProgressSort): number {
  const { count } = one;
  const share = (done: number, all: number) => (all === 0 ? 0 : Math.floor((10_000 * done) / all));
  switch (sort) {
    case "behind":
      return urgencyKey;
    case "name":
      return 0;
    case "read":
      return share(count.read, count.materials);
    case "submitted":
      return share(count.submitted, count.assignments);
    case "missing":
      return -one.missing;
    case "late":
      return -one.late;
    case "active":
      return one.lastActiveAt ?? 0;
    case "total":
      return Math.round((one.totalPercent ?? -1) * 100);
  }
}

type Key = readonly [number, string, string];

function compare(one: Key, other: Key): number {
  for (const [at, value] of one.entries()) {
    const against = other[at];
    if (against !== undefined && value !== against) return value < against ? -1 : 1;
  }
  return 0;
}
