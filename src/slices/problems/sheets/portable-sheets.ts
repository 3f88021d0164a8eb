/** How sheets travel in Lyceum's own export, with their files and their problems. */
import { z } from "zod";
import { dependentItems } from "#contributions/portable.ts";
import { stripLimits } from "#engines/documents/cutting/cut.ts";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { problemsChanged } from "../events.ts";
import { FileRole, Mark, marksMax, Removed, SheetText, textsMax } from "../marks/marks.ts";
import { courseProblemsMax, partsMax, problemsMax, SheetState, sheetsMax } from "../schema.ts";
import { Part, PictureText } from "../stored-values.ts";
import {
  type ProblemFilesTable,
  type ProblemSheetsTable,
  type ProblemsTable,
  type ProblemsTables,
  problemsTables,
} from "../tables.ts";

/** The size limit for an imported file of strips and for each picture, because the server reads these into memory. */
const madeFileBytesMax = 16 * 1024 ** 2;

type Cover = Pick<ProblemSheetsTable, "module_id" | "activity_id">;

/** Without its module or the work that it's graded as, nothing would hide a sheet's problems, so it has to be confirmed again. */
export const losesCover = ({ module_id, activity_id }: Cover, newIdOf: (id: string) => string | null) =>
  [module_id, activity_id].some((id) => id && newIdOf(id) === null);

export const portableSheets: PortablePart<ProblemsTables, ProblemSheetsTable, ProblemSheetsTable> = {
  name: "problem_sheet",
  schema: rowSchema(problemsTables.problem_sheets, {
    state: SheetState,
    marks: z.array(Mark).max(marksMax),
    removed_marks: z.array(Removed).max(marksMax).nullable().default(null),
    texts: z.array(SheetText).max(textsMax).nullable().default(null),
    failure: reset(""),
    is_released: reset(false),
    last_mark_id: reset(0),
    job_token: reset(null),
    removed_at: reset(null),
  }),
  max: sheetsMax,
  titleOf: (row) => row.title,
  path: ({ courseId, id }) => `/courses/${courseId}/problems/${id}`,
  adapt({ mayPublish, newIdIfCopied, note }, row) {
    if (row.state === "confirmed" && mayPublish && losesCover(row, newIdIfCopied))
      note("It's a draft, because the work or module that kept its solutions closed isn't imported.");
    // No job is reading or cutting it here.
    return row.state === "confirmed" && mayPublish ? row : { ...row, state: "draft" };
  },
  async remove({ tx, now, emit, courseId }, sheetId) {
    const problems = tx
      .selectFrom("problems")
      .select("id")
      .where("course_id", "=", courseId)
      .where("sheet_id", "=", sheetId);
    const attempts = tx
      .selectFrom("problem_attempts")
      .select("problem_id")
      .where("course_id", "=", courseId)
      .where("problem_id", "in", problems);
    if (await attempts.limit(1).executeTakeFirst())
      throw new Refusal("failed_precondition", "Students have started to work on it.");
    await tx.updateTable("problem_sheets").set({ removed_at: now }).where("id", "=", sheetId).execute();
    emit(problemsChanged, { courseId, sheetId });
  },
};

/** Without the work that it's graded as, a sheet would show its solutions. */
export const sheetsOfWork = dependentItems((database, { courseId, id }) =>
  tablesOf<ProblemsTables>(database)
    .selectFrom("problem_sheets")
    .select("id")
    .where("course_id", "=", courseId)
    .where("activity_id", "=", id)
    .where("removed_at", "is", null)
    .execute(),
);

export const portableSheetFiles: PortablePart<ProblemsTables, ProblemFilesTable, ProblemFilesTable> = {
  name: "problem_files",
  schema: rowSchema(problemsTables.problem_files, { role: z.enum([...FileRole.options, "cuts"]) }).refine(
    ({ name, bytes }) => bytes <= (name === "source" ? stripLimits.fileBytes : madeFileBytesMax),
    "One of its files is too large.",
  ),
  max: 3 * marksMax,
  owners: ["problem_sheet"],
  ownerOf: (row) => row.sheet_id,
  nameOf: ({ role, name }) => `${role} ${name}`,
};

type ProblemRow = ProblemsTable & Cover;

export const portableProblems: PortablePart<ProblemsTables, ProblemRow, ProblemRow> = {
  name: "problems",
  schema: rowSchema(problemsTables.problems, {
    text: z.string(),
    statement: z.string(),
    parts: z.array(Part).min(1).max(partsMax),
    picture_texts: z.array(PictureText).nullable().default(null),
    // Unless the file says that its keys were checked, an instructor checks them.
    needs_key_review: z.boolean().default(true),
  }).extend({ module_id: z.string(), activity_id: z.string().nullable().default(null) }),
  max: problemsMax,
  owners: ["problem_sheet"],
  ownerOf: (row) => row.sheet_id,
  async adapt({ tx, courseId, mayPublish }, row) {
    // Students see every problem, so a draft has none until an instructor confirms its marks.
    if (!mayPublish) return null;
    const all = tx.selectFrom("problems").select("id").where("course_id", "=", courseId);
    if (
      await all
        .limit(1)
        .offset(courseProblemsMax - 1)
        .executeTakeFirst()
    )
      throw new Refusal("failed_precondition", `A course can have at most ${courseProblemsMax} problems.`);
    return { ...row, part_count: row.parts.length };
  },
};
