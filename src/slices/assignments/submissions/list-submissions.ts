import { z } from "zod";
import { cutPage, decodeCursor, pageFields } from "#kernel/declare/paging.ts";
import { courseTimeZone, sectionFilterField } from "#slices/courses/api.ts";
import { assignmentOf } from "../assignment/assignments.ts";
import { searchLengthMax } from "../grading/grading-schema.ts";
import { pseudonymKeyOf } from "../grading/pseudonyms.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { Assignment, assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import {
  countMatching,
  listedStudents,
  submissionListCounts,
  submissionListPage,
} from "./submission-list.ts";
import {
  SubmissionListCounts,
  SubmissionListFilter,
  SubmissionListLine,
  SubmissionListSort,
} from "./submission-list-schema.ts";

export const submissionListFields = {
  sectionId: sectionFilterField,
  filter: SubmissionListFilter.default("all"),
  sort: SubmissionListSort.default("name"),
  search: z
    .string()
    .trim()
    .max(searchLengthMax)
    .default("")
    .meta({ description: "Part of a name or email address, or of a pseudonym while names are hidden." }),
} as const;

/** Lists all students or groups with the state of their work, including students without a submission, unless names are hidden. */
export const listSubmissions = operation({
  name: "assignments.listSubmissions",
  summary:
    "Lists everyone an assignment is for, and the state of their work: missing, submitted, graded or released.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField, ...submissionListFields, ...pageFields }),
  output: z
    .object({
      assignment: Assignment,
      hidesNames: z.boolean().meta({ description: "Whether the names and ids of students are pseudonyms." }),
      counts: SubmissionListCounts,
      matching: z.int().meta({ description: "The number of results after filtering." }),
      items: z.array(SubmissionListLine),
      nextCursor: z.string().nullable(),
    })
    .meta({ id: "SubmissionList" }),
  policy: isStaffOfAssignment,
  async handle({ input, found: { row: assignment, courseId, access }, db, slices, now }) {
    const { filter, sort, search, limit } = input;
    const among = await listedStudents(db, { courseId, access }, assignment, input.sectionId);
    const options = { filter, sort, search, among };
    const after = input.cursor === undefined ? null : decodeCursor(input.cursor, ["integer", "text", "text"]);
    const { of, ...counts } = await submissionListCounts({ database: db, slices, now }, assignment, among);
    const page = cutPage(
      await submissionListPage({ database: db, slices, now }, assignment, {
        ...options,
        after,
        limit: limit + 1,
      }),
      limit,
      ({ place }) => place,
      ({ line }) => line,
    );
    const timeZone = await courseTimeZone(db, assignment.course_id);
    return {
      assignment: assignmentOf(assignment, { now, timeZone, visibility: "everything" }),
      hidesNames: (await pseudonymKeyOf(db, assignment.id)) !== null,
      counts,
      matching:
        search === "" ? of(filter) : await countMatching({ database: db, slices, now }, assignment, options),
      ...page,
    };
  },
});
