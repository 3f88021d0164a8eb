import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { languageField } from "#kernel/declare/language-field.ts";
import type { Step } from "#kernel/declare/step.ts";
import { timeZoneField } from "#kernel/declare/time-zone-field.ts";
import type { Language } from "#shared/languages.ts";
import { courseUpdated } from "../events.ts";
import { managesCourse } from "../policy.ts";
import {
  Course,
  codeField,
  courseIdField,
  summaryField,
  termField,
  titleField,
  versionField,
} from "../schema.ts";
import { type CoursesTable, type CoursesTables, operation } from "../tables.ts";
import { changedBy, nextVersion, requireVersion } from "../versions.ts";
import { findCourse } from "./courses.ts";
import { codeTaken } from "./create-course.ts";
import { foldKey } from "./keys.ts";
import { courseTimeZone } from "./look-ups.ts";

/** Changes the given fields. Refuses if someone else has changed the course in the meantime. */
export const updateCourse = operation({
  name: "courses.updateCourse",
  summary: "Changes a course's code, term, title, description, time zone or language.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    version: versionField("the course"),
    code: codeField.optional(),
    term: termField.optional(),
    title: titleField.optional(),
    summary: summaryField.optional(),
    timeZone: timeZoneField.optional(),
    language: languageField.optional(),
  }),
  output: Course,
  policy: managesCourse,
  refusals: { stale_version: "conflict", course_code_taken: "conflict" },
  changesGrades: async ({ input: { courseId, timeZone }, database }) =>
    timeZone === undefined || timeZone === (await courseTimeZone(database, courseId)) ? null : { courseId },
  async handle(context) {
    const { input, actor, tx } = context;
    const { courseId } = input;
    const row = await tx
      .selectFrom("courses")
      .selectAll()
      .where("id", "=", courseId)
      .executeTakeFirstOrThrow();
    await requireVersion(tx, "the course", row, input.version);
    await changeCourse({ ...context, by: changedBy(actor) }, row, input);
    return findCourse(tx, actor, courseId);
  },
});

type CourseChanges = {
  readonly [Field in "code" | "term" | "title" | "summary" | "timeZone"]?: string | undefined;
} & { readonly language?: Language | undefined };

/** Saves the next version of a course. Refuses with `course_code_taken`. */
export async function changeCourse(
  { tx, now, emit, by }: Step<CoursesTables> & { readonly by: string },
  row: CoursesTable,
  input: CourseChanges,
): Promise<void> {
  const courseId = row.id;
  const [code, term] = [cleanLine(input.code ?? row.code), cleanLine(input.term ?? row.term)];
  const changes = {
    code,
    code_key: foldKey(code),
    term,
    term_key: foldKey(term),
    title: cleanLine(input.title ?? row.title),
    summary: input.summary ?? row.summary,
    time_zone: input.timeZone ?? row.time_zone,
    language: input.language,
    ...nextVersion(row, by, now),
  };
  const other = await tx
    .selectFrom("courses")
    .select("id")
    .where("code_key", "=", changes.code_key)
    .where("term_key", "=", changes.term_key)
    .where("id", "!=", courseId)
    .executeTakeFirst();
  if (other !== undefined) throw await codeTaken(tx, code, term);
  await tx.updateTable("courses").set(changes).where("id", "=", courseId).execute();
  emit(courseUpdated, { courseId });
}
