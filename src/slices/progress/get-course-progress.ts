import type { Kysely } from "kysely";
import { z } from "zod";
import type { ContentsPosition } from "#contributions/contents.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { OwnWork } from "#slices/activities/api.ts";
import { countsAsProgress, withoutDraft, workOfStudent } from "#slices/activities/api.ts";
import {
  courseIdField,
  courseName,
  courseTimeZone,
  loadCourseAccess,
  outlineOf,
  roleOf,
  teaches,
} from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { countOf, nextStepOf } from "./counting.ts";
import { seesProgress } from "./policy.ts";
import { CourseProgress, type ProgressItem, type ProgressModule, studentIdField } from "./schema.ts";
import { readingOfStudent } from "./sources.ts";
import { operation, type ProgressTables } from "./tables.ts";

type Db = Kysely<ProgressTables>;

/**
 * Returns a student's progress in a course: what they have read and submitted, what is locked, and what comes next.
 * Nothing of it is stored.
 */
export const getCourseProgress = operation({
  name: "progress.getCourseProgress",
  summary:
    "Returns a student's progress in a course: what they've read and submitted, what is locked, and what comes next.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    studentId: studentIdField.optional().meta({ description: "The student. Default: you." }),
  }),
  output: CourseProgress,
  policy: seesProgress,
  async handle({ input, actor, db, now, slices }) {
    const sources = { db, slices };
    const { courseId } = input;
    const { personId } = personOf(actor);
    const studentId = input.studentId ?? personId;
    if ((await roleOf(db, courseId, studentId)) !== "student")
      throw new Refusal("not_found", "This course doesn't have this student.");
    const people = await peopleByIds(db, [studentId]);

    // Graders must not see anonymous work next to a name.
    const isStaff = studentId !== personId && teaches(await loadCourseAccess(db, actor, courseId));
    const isForGraders = isStaff || isLookedAs(actor);
    const reading = await readingOfStudent(sources, { courseId, studentId, isForGraders, now });
    const asked = {
      personId: studentId,
      courseIds: [courseId],
      reader: isForGraders ? "staff_as_student" : "own",
    } as const;
    const work = (await workOfStudent({ database: db, slices, now }, asked)).filter(
      ({ isProgress }) => isProgress,
    );
    const isObserver = studentId !== personId && !isStaff;
    const named = work
      .filter(({ isConcealed }) => !isConcealed)
      .map((each) => (isObserver ? withoutDraft(each) : each));
    const modules = await modulesOf(db, courseId, [
      ...reading.map(({ position, locks, ...item }) => ({
        ...position,
        item: { ...item, locks: [...locks], isDone: item.state === "read", dueAt: null },
      })),
      ...named.map(placed),
    ]);
    const items = modules.flatMap((each) => each.items);
    return {
      course: await courseName(db, courseId),
      student: { personId: studentId, name: people.get(studentId)?.name ?? "" },
      timeZone: await courseTimeZone(db, courseId),
      count: countOf(items),
      next: nextStepOf(items, {
        now,
        untilOf: new Map(work.map((each) => [each.id, each.closesAt])),
      }),
      modules,
      unnamed: work.length - named.length,
    };
  },
});

interface Placed extends ContentsPosition {
  readonly item: ProgressItem;
}

/** Work that isn't among the materials comes last. */
function placed(work: OwnWork): Placed {
  const { kind, id, path, title, dueAt, state, position } = work;
  const isDone = work.isDone && state !== "excused";
  return {
    moduleId: position?.moduleId ?? "",
    order: position?.order ?? Number.MAX_SAFE_INTEGER,
    item: {
      kind,
      id,
      title,
      path,
      state,
      isDone,
      isCounted: countsAsProgress(work),
      locks: [],
      dueAt,
      place: null,
    },
  };
}

/** The items by module, in the order of the course. Items without a module come first, as on the course page. */
async function modulesOf(
  db: Db,
  courseId: string,
  placed: readonly Placed[],
): Promise<z.input<typeof ProgressModule>[]> {
  const { modules, headings } = await outlineOf(db, courseId, { drafts: false });
  const byModule = Map.groupBy(placed, ({ moduleId }) => moduleId);
  const known = [
    ...modules.map((each) => ({ ...each, heading: null as string | null })),
    ...headings.flatMap((heading) => heading.modules.map((each) => ({ ...each, heading: heading.title }))),
  ];
  const seen = new Set(known.map(({ moduleId }) => moduleId));
  // An assignment in a hidden module still has to be done.
  const loose = placed.filter(({ moduleId }) => !seen.has(moduleId));
  const all = [
    { moduleId: null, title: "", heading: null, items: loose },
    ...known.map(({ moduleId, title, heading }) => ({
      ...{ moduleId, title, heading },
      items: byModule.get(moduleId) ?? [],
    })),
  ];
  return all
    .filter(({ items }) => items.length > 0)
    .map((each) => ({
      ...each,
      items: each.items
        .toSorted((one, other) => one.order - other.order || (one.item.id < other.item.id ? -1 : 1))
        .map(({ item }) => item),
    }));
}
