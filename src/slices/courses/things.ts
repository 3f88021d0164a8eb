/** What courses and their parts are called, and what can be done with a course. */
import { tablesOf } from "#engines/store/port.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { getCourse } from "./course/get-course.ts";
import { updateCourse } from "./course/update-course.ts";
import { listEnrollments } from "./members/list-enrollments.ts";
import type { CoursesTables } from "./tables.ts";

const ofCourse = ({ id }: { readonly id: string }) => ({ courseId: id });

export const coursesThings: readonly ThingKind[] = [
  {
    kind: "course",
    async named(database, ids) {
      const rows = await tablesOf<CoursesTables>(database)
        .selectFrom("courses")
        .select(["id", "code", "title"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, code, title }) => [id, { title: `${code} ${title}`, courseId: id }]));
    },
  },
  {
    kind: "announcement",
    async named(database, ids) {
      const rows = await tablesOf<CoursesTables>(database)
        .selectFrom("announcements")
        .select(["id", "title", "course_id"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, title, course_id }) => [id, { title, courseId: course_id }]));
    },
  },
  {
    kind: "group_set",
    async named(database, ids) {
      const rows = await tablesOf<CoursesTables>(database)
        .selectFrom("group_sets")
        .select(["id", "name", "course_id"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, name, course_id }) => [id, { title: name, courseId: course_id }]));
    },
  },
];

export const coursesActs = [
  actsOn({
    kind: "course",
    acts: [
      { act: "see", operation: getCourse, input: ofCourse },
      { act: "people", operation: listEnrollments, input: ofCourse },
      { act: "change", operation: updateCourse, input: ({ id }) => ({ courseId: id, version: 1 }) },
    ],
  }),
];
