import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { gather } from "#kernel/contributions/point.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, lastActive, membersOfGroups, studentsSince } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { medianShare, reasonsOf, weightOf } from "./behind.ts";
import { withPercent } from "./counting.ts";
import { seesEverybodysProgress } from "./policy.ts";
import { ProgressFilter, ProgressSort, StudentProgress } from "./schema.ts";
import { excusedIn, readingOfClass, type Sources, totalsOf, workOfClass } from "./sources.ts";
import { operation } from "./tables.ts";

type Student = StudentProgress & { readonly nameKey: string };

/**
 * Lists students with what they have read and submitted, the ones furthest behind first. That is calculated for the
 * whole course, so that each order and filter is right on every page. It takes about a dozen queries, and a few
 * more for the totals of each 200 students.
 */
export const listStudentProgress = operation({
  name: "progress.listStudentProgress",
  summary:
    "Lists the students of a course and what they've read and submitted, students who have fallen behind first.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({
    courseId: courseIdField,
    filter: ProgressFilter.default("all"),
    sort: ProgressSort.default("behind"),
    search: z.string().max(100).default("").meta({ description: "Part of a name." }),
    groupId: z.string().max(64).optional().meta({ description: "Return only members of this group." }),
    ...pageFields,
  }),
  output: pageOf(StudentProgress).extend({
    students: z.int().meta({ description: "The number of students in the course." }),
    behind: z.int().meta({ description: "The number of students who have fallen behind." }),
    unnamed: z
      .int()
      .meta({ description: "The number of assignments left out because they're graded anonymously." }),
  }),
  policy: seesEverybodysProgress,
  async handle({ input, db, now, slices }) {
    const { courseId, filter, sort, limit } = input;
    const { all, unnamed } = await everybody({ db, slices }, courseId, now);
    const search = foldText(input.search.trim());
    const members =
      input.groupId === undefined ? null : (await membersOfGroups(db, [input.groupId])).get(input.groupId);
    const wanted = all.filter(
      (one) =>
        fits(one, filter) &&
        one.nameKey.includes(search) &&
        (members == null || members.has(one.student.personId)),
    );
    const keyed = wanted
      .map((one) => ({ one, key: keyOf(one, sort) }))
      .sort((a, b) =>
        compare(
          [a.key, a.one.nameKey, a.one.student.personId],
          [b.key, b.one.nameKey, b.one.student.personId],
        ),
      );
    const after = input.cursor === undefined ? null : decodeCursor(input.cursor, ["integer", "text", "text"]);
    const rest =
      after === null
        ? keyed
        : keyed.filter(({ one, key }) => compare([key, one.nameKey, one.student.personId], after) > 0);
    const page = cutPage(
      rest.slice(0, limit + 1),
      limit,
      ({ one, key }) => [key, one.nameKey, one.student.personId],
      ({ one }) => one,
    );
    return {
      items: page.items.map(({ nameKey: _, ...one }) => one),
      nextCursor: page.nextCursor,
      students: all.length,
      behind: all.filter(({ reasons }) => reasons.length > 0).length,
      unnamed,
    };
  },
});

/** All students of the course, with why each has fallen behind. */
async function everybody(
  { db, slices }: Sources,
  courseId: string,
  now: number,
): Promise<{ readonly all: readonly Student[]; readonly unnamed: number }> {
  const students = await studentsSince(db, courseId);
  const studentIds = students.map(({ personId }) => personId);
  const people = await peopleByIds(db, studentIds);
  const reading = await readingOfClass({ db, slices }, { courseId, studentIds, now });
  const excused = await excusedIn({ db, slices }, courseId);
  const work = await workOfClass({ db, slices }, { courseId, studentIds, excused, now });
  const standings = await totalsOf({ db, slices }, { courseId, studentIds, now });
  const active = await gather(await lastActive.ready(db, slices), async (read) => [await read(db, courseId)]);
  const facts = students.map(({ personId, since }) => {
    const read = reading.of(personId);
    const done = work.of(personId);
    const moments = [
      ...read.map((each) => each.lastOpenedAt),
      ...done.map((each) => each.lastHandedInAt),
      ...active.map((each) => each.get(personId)),
    ].filter((at) => at != null);
    return {
      personId,
      since,
      standing: standings.get(personId),
      count: withPercent({
        read: sum(read, "read"),
        materials: sum(read, "expected"),
        handedIn: sum(done, "handedIn"),
        assignments: sum(done, "expected"),
      }),
      late: sum(done, "late"),
      missing: sum(done, "missing"),
      due: sum(done, "due"),
      lastActiveAt: moments.length === 0 ? null : Math.max(...moments),
    };
  });
  const course = {
    now,
    hasContents: facts.some(({ count }) => count.materials + count.assignments > 0),
    medianShare: medianShare(facts),
  };
  const all = facts.map((one) => {
    const { personId, count, late, missing, lastActiveAt } = one;
    const name = people.get(personId)?.name ?? "";
    const student = { personId, name };
    return {
      student,
      count,
      late,
      missing,
      lastActiveAt,
      totalPercent: one.standing?.total ?? null,
      reasons: reasonsOf(one, course),
      nameKey: foldText(name),
    };
  });
  return { all, unnamed: work.unnamed };
}

function sum<Figure extends string>(
  kinds: readonly Record<NoInfer<Figure>, number>[],
  figure: Figure,
): number {
  return kinds.reduce((total, each) => total + each[figure], 0);
}

function fits({ reasons, missing }: Student, filter: ProgressFilter): boolean {
  switch (filter) {
    case "all":
      return true;
    case "behind":
      return reasons.length > 0;
    case "missing":
      return missing > 0;
    case "inactive":
      return reasons.some(({ kind }) => kind === "inactive");
  }
}

/** Ascending: the most urgent comes first. */
function keyOf(one: Student, sort: ProgressSort): number {
  const { count } = one;
  const share = (done: number, all: number) => (all === 0 ? 0 : Math.floor((10_000 * done) / all));
  switch (sort) {
    case "behind":
      // Among equals, the lower total comes first.
      return -weightOf(one) * 1_000 + Math.min(999, Math.round(one.totalPercent ?? 100));
    case "name":
      return 0;
    case "read":
      return share(count.read, count.materials);
    case "handed_in":
      return share(count.handedIn, count.assignments);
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
