import type { Kysely } from "kysely";
import { z } from "zod";
import { isLookedAs } from "#kernel/access/view.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  courseIdField,
  courseName,
  courseTimeZone,
  loadCourseAccess,
  markKey,
  outlineOf,
  roleOf,
  teaches,
} from "#slices/courses/api.ts";
import { excusedIn } from "#slices/grades/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import {
  countsForStudent,
  type Material,
  materialSubject,
  materialsOfStudent,
  placesOfAssignments,
} from "#slices/materials/api.ts";
import { countOf, nextStepOf } from "./counting.ts";
import { seesProgress } from "./policy.ts";
import { CourseProgress, type ProgressItem, type ProgressModule, studentIdField } from "./schema.ts";
import { type Work, workOfPerson } from "./sources.ts";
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
    const { courseId } = input;
    const { personId } = personOf(actor);
    const studentId = input.studentId ?? personId;
    if ((await roleOf(db, courseId, studentId)) !== "student")
      throw new Refusal("not_found", "This course doesn't have this student.");
    const people = await peopleByIds(db, [studentId]);
    const due = await workOfPerson({ db, slices }, { personId: studentId, courseIds: [courseId], now });
    const work = due.filter(({ isProgress }) => isProgress);
    // Graders must not see anonymous work next to a name.
    const isStaff = studentId !== personId && teaches(await loadCourseAccess(db, actor, courseId));
    const isForGraders = isStaff || isLookedAs(actor);
    const materials = await materialsOfStudent(db, { courseId, studentId, isForGraders, now });
    const isObserver = studentId !== personId && !isStaff;
    const named = work
      .filter(({ hidesNames }) => !hidesNames || !isForGraders)
      // Observers don't see drafts.
      .map((each) => (isObserver && each.state === "draft" ? { ...each, state: "to_do" as const } : each));
    const excused = await excusedIn(db, courseId, studentId);
    const modules = await modulesOf(db, courseId, [
      ...materials.map((material) => placedMaterial(material)),
      ...(await placedWork(db, { courseId, studentId, work: named, excused })),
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

interface Placed {
  readonly moduleId: string;
  readonly place: number;
  readonly item: ProgressItem;
}

function placedMaterial(material: Material): Placed {
  const { materialId: id, title, locks, myReading } = material;
  const isRead = myReading?.readAt != null;
  const open = myReading === null ? "unread" : "opened";
  return {
    moduleId: material.moduleId ?? "",
    place: material.order,
    item: {
      kind: "material",
      id,
      title,
      path: materialSubject.path({ courseId: material.courseId, id }),
      state: isRead ? "read" : locks.length > 0 ? "locked" : open,
      isDone: isRead,
      isCounted: countsForStudent(material),
      ...{ locks, dueAt: null, place: myReading?.place ?? null },
    },
  };
}

/** Assignments that aren't among the materials come last. */
async function placedWork(
  db: Db,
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
  const places = await placesOfAssignments(db, courseId);
  return work.map((each) => {
    const { kind, id, path, title, dueAt } = each;
    const isExcused = excused.has(markKey(id, studentId));
    const isDone = each.receivedAt !== null;
    const found = places.get(id);
    return {
      moduleId: found?.moduleId ?? "",
      place: found?.place ?? Number.MAX_SAFE_INTEGER,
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
  const { modules, sections } = await outlineOf(db, courseId, { drafts: false });
  const byModule = Map.groupBy(placed, ({ moduleId }) => moduleId);
  const known = [
    ...modules.map((each) => ({ ...each, section: null as string | null })),
    ...sections.flatMap((section) => section.modules.map((each) => ({ ...each, section: section.title }))),
  ];
  const seen = new Set(known.map(({ moduleId }) => moduleId));
  // An assignment in a hidden module still has to be done.
  const loose = placed.filter(({ moduleId }) => !seen.has(moduleId));
  const all = [
    { moduleId: null, title: "", section: null, items: loose },
    ...known.map(({ moduleId, title, section }) => ({
      ...{ moduleId, title, section },
      items: byModule.get(moduleId) ?? [],
    })),
  ];
  return all
    .filter(({ items }) => items.length > 0)
    .map((each) => ({
      ...each,
      items: each.items
        .toSorted((one, other) => one.place - other.place || (one.item.id < other.item.id ? -1 : 1))
        .map(({ item }) => item),
    }));
}
