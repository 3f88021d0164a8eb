import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { pageFields, pageLimitMax, pageOf } from "#kernel/declare/paging.ts";
import {
  courseIdField,
  membersInCourse,
  onlyAmong,
  sectionFilterField,
  studentsByName,
  visibleStudents,
} from "#slices/courses/api.ts";
import { finalizedGrades } from "./final/records.ts";
import { loadBook, loadLines } from "./gradebook.ts";
import { keepsGradebook } from "./policy.ts";
import { GradebookRow } from "./schema.ts";
import { operation } from "./tables.ts";

/** Lists the students of a course with their grades and totals, by name as in the export. */
export const listGradebookRows = operation({
  name: "grades.listGradebookRows",
  summary: "Lists the students of a course with their grades and totals.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    sectionId: sectionFilterField,
    search: z.string().max(100).default("").meta({ description: "Part of a name or email address." }),
    groupId: z.string().max(64).optional().meta({ description: "Return only members of this group." }),
    studentId: personField("the only student to return").optional(),
    limit: z.int().min(1).max(pageLimitMax).default(pageLimitMax),
    firstLimit: z.int().min(1).max(pageLimitMax).optional().meta({
      description: "Replaces `limit` for the first page, so that there is something to show sooner.",
    }),
    cursor: pageFields.cursor,
  }),
  output: pageOf(GradebookRow),
  policy: keepsGradebook,
  async handle({ input, found, db, now, slices }) {
    const { courseId, groupId, studentId } = input;
    const members = groupId === undefined ? undefined : await membersInCourse(db, courseId, groupId);
    const visible = onlyAmong(members, await visibleStudents(db, found, input.sectionId));
    const among = onlyAmong(studentId === undefined ? undefined : new Set([studentId]), visible);
    const limit = input.cursor === undefined ? (input.firstLimit ?? input.limit) : input.limit;
    const page = await studentsByName(db, courseId, { ...input, among, limit });
    const book = await loadBook(db, courseId, slices);
    const studentIds = page.items.map(({ personId }) => personId);
    const lines = await loadLines(db, book, { studentIds, reader: "staff", now });
    const finalized = await finalizedGrades(db, courseId, studentIds);
    return {
      items: page.items.flatMap((student) => {
        const line = lines.get(student.personId);
        if (line === undefined) return [];
        const { cells, total, lateDaysLeft } = line;
        return [
          {
            student,
            cells: [...cells],
            total,
            lateDaysLeft,
            finalized: finalized.get(student.personId) ?? null,
          },
        ];
      }),
      nextCursor: page.nextCursor,
    };
  },
});
