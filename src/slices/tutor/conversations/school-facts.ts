/** What the tutor knows about due dates, grades and instructors. The slices that own them decide what is visible. */

import { isTimeZone } from "#base/time-zone.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { translatable } from "#shared/languages.ts";
import { workOfStudent } from "#slices/activities/api.ts";
import { courseTimeZone, membersOfCourse } from "#slices/courses/api.ts";
import { gradesOfStudent } from "#slices/grades/api.ts";
import { languageOf, peopleByIds, timeZonesOf } from "#slices/identity/api.ts";
import type { SchoolFacts, WorkFact } from "../pipeline/tools.ts";
import type { AskInput } from "./schema.ts";
import type { Reading } from "./turns.ts";

const instructorsMax = 10;

/** The facts of a course as the reader sees them on its pages: with their own extensions, and released grades only. */
export async function schoolFacts(
  { database, actor, now, slices }: Reading,
  { courseId, timeZone = "" }: Pick<AskInput, "courseId" | "timeZone">,
): Promise<SchoolFacts> {
  const { personId } = personOf(actor);
  const paths = { work: `/courses/${courseId}/work`, grades: `/courses/${courseId}/grades` };
  const { columns, cells, total } = await gradesOfStudent(database, {
    courseId,
    studentId: personId,
    reader: "own",
    now,
    slices,
  });
  const gradeIn = (id: string) => {
    const column = columns.find(({ columnId }) => columnId === id);
    const cell = cells.find(({ columnId }) => columnId === id);
    if (cell?.isExcused === true) return translatable("excused");
    const points = cell?.curvedPoints ?? cell?.points;
    return column === undefined || points == null ? null : translatable(`${points} of ${column.pointsMax}`);
  };
  const own = await workOfStudent(
    { database, slices, now },
    { personId, courseIds: [courseId], reader: "own" },
  );
  const due = own.map(
    (work): WorkFact => ({
      title: work.title,
      path: work.path,
      dueAt: work.dueAt,
      submittedAt: work.submittedAt,
      grade: gradeIn(work.id),
    }),
  );
  // Not all graded work is ever due, such as an exam on paper.
  const onlyInGradebook = columns
    .filter(({ columnId }) => !own.some(({ id }) => id === columnId) && gradeIn(columnId) !== null)
    .map(({ title, columnId }) => ({
      title,
      path: paths.grades,
      dueAt: null,
      submittedAt: null,
      grade: gradeIn(columnId),
    }));
  const { personIds } = await membersOfCourse(database, {
    courseId,
    roles: ["instructor"],
    after: "",
    limit: instructorsMax,
  });
  return {
    timeZones: {
      own: isTimeZone(timeZone)
        ? timeZone
        : ((await timeZonesOf(database, [personId])).get(personId) ?? "UTC"),
      course: await courseTimeZone(database, courseId),
    },
    language: await languageOf(database, personId),
    instructors: [...(await peopleByIds(database, personIds)).values()].map(({ name }) => name),
    work: [...due, ...onlyInGradebook],
    total: totalText(total),
    paths,
  };
}

/** Such as "87% (B+)". Null if there is no total, or it's hidden. */
export function totalText(total: Awaited<ReturnType<typeof gradesOfStudent>>["total"]): string | null {
  const letter = total?.letter == null ? "" : ` (${total.letter})`;
  return total?.percent == null ? null : `${Number(total.percent.toFixed(2))}%${letter}`;
}
