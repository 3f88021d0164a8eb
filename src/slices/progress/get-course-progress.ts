import type { Kysely } from "kysely";
import { z } from "zod";
import type { ContentsPosition } from "#contributions/contents.ts";
import { gradeKey } from "#contributions/grades.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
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
import {
  excusedIn,
  positionsIn,
  readingOfStudent,
  type Sources,
  type Work,
  workOfPerson,
} from "./sources.ts";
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
    const due = await workOfPerson(sources, { personId: studentId, courseIds: [courseId], now });
    const work = due.filter(({ isProgress }) => isProgress);
    // Graders must not see anonymous work next to a name.
    const isStaff = studentId !== personId && teaches(await loadCourseAccess(db, actor, courseId));
    const isForGraders = isStaff || isLookedAs(actor);
    const reading = await readingOfStudent(sources, { courseId, studentId, isForGraders, now });
    const isObserver = studentId !== personId && !isStaff;
    const named = work
      .filter(({ hidesNames }) => !hidesNames || !isForGraders)
      // Observers don't see drafts.
      .map((each) => (isObserver && each.state === "draft" ? { ...each, state: "to_do" as const } : each));
    const excused = await excusedIn(sources, courseId, studentId);
    const modules = await modulesOf(db, courseId, [
      ...reading.map(({ position, locks, ...item }) => ({
        ...position,
        item: { ...item, locks: [...locks], isDone: item.state === "read", dueAt: null },
      })),
      ...(await placedWork(sources, { courseId, studentId, work: named, excused })),
    ]);
    const items = modules.flatMap((each) => each.items);
    return {
      course: await courseName(db, courseId),
      student: { personId: studentId, name: people.get(studentId)?.name ?? "" },
      timeZone: await courseTimeZone(db, courseId),
      count: countOf(items),
      next: nextStepOf(items, {
        now,
        untilOf: new Map(work.map((each) => [each.id, each.untilAt])),
      }),
      modules,
      unnamed: work.length - named.length,
    };
  },
});

interface Placed extends ContentsPosition {
  readonly item: ProgressItem;
}

/** Assignments that aren't among the materials come last. */
async function placedWork(
  sources: Sources,
  {
    courseId,
    studentId,
    work,
    excused,
  }: {
    readonly courseId: string;
    readonly studentId: string;
    readonly work: readonly Work[];
    readonly excused: ReadonlySet<string>;
  },
): Promise<Placed[]> {
  const positions = await positionsIn(sources, courseId);
  return work.map((each) => {
    const { kind, id, path, title, dueAt } = each;
    const isExcused = excused.has(gradeKey(id, studentId));
    const isDone = each.receivedAt !== null;
    const found = positions.get(id);
    return {
      moduleId: found?.moduleId ?? "",
      order: found?.order ?? Number.MAX_SAFE_INTEGER,
      item: {
        kind,
        id,
        title,
        path,
        state: isExcused && !isDone ? "excused" : each.state,
        isDone,
        isCounted: !isExcused,
        ...{ locks: [], dueAt, place: null },
      },
    };
  });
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
