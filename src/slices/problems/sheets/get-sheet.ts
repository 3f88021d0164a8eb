/** What instructors see of sheets. */

import { z } from "zod";
import { StrippedFile } from "#engines/documents/cutting/strips.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { JobProgress, jobAbout } from "#kernel/jobs/progress.ts";
import { workInCourse } from "#slices/activities/api.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { moduleTitles } from "#slices/skills/api.ts";
import { type FileRole, lastMarkIdOf, Mark, Removed, SheetText } from "../marks/marks.ts";
import { readWithModel } from "../model/model-job.ts";
import { editsSheet } from "../policy.ts";
import { ProblemImage, SheetState, SheetWait, sheetIdField } from "../schema.ts";
import type { SheetSummary } from "../tables.ts";
import { operation } from "../tables.ts";
import { courseProblems, sheetsIn } from "../work/open-problems.ts";
import { loadStrips, ofSheet, pictureIdsIn, picturesOf, sheetFiles } from "./files.ts";

const summaryFields = {
  sheetId: z.string(),
  title: z.string(),
  moduleId: z.string().nullable(),
  state: SheetState,
  failure: serverText.meta({ description: "Why its last file couldn't be read. Empty if it could." }),
};

const summaryOf = ({ id, title, module_id, state, failure }: SheetSummary) => ({
  sheetId: id,
  title,
  moduleId: module_id || null,
  state,
  failure,
});

const ListedSheet = z
  .object({
    ...summaryFields,
    problems: z.int().meta({ description: "How many were confirmed." }),
    withheld: z.int().meta({ description: "How many of them students don't get yet." }),
    withheldFor: z.array(z.string()).meta({ description: "The titles in `waits`." }),
    waits: z.array(SheetWait).meta({ description: "What they wait for." }),
  })
  .meta({ id: "ListedSheet" });

export const listSheets = operation({
  name: "problems.listSheets",
  summary: "Lists the exercise sheets and past exams of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ sheets: z.array(ListedSheet) }),
  policy: isCourseStaff,
  async handle({ input: { courseId }, db, actor, now, slices }) {
    const problems = await courseProblems({ database: db, actor, now, slices }, courseId);
    const bySheet = Map.groupBy(problems, ({ sheet }) => sheet.id);
    return {
      sheets: (await sheetsIn(db, courseId)).map((sheet) => {
        const own = bySheet.get(sheet.id) ?? [];
        const waits = new Map(
          own.flatMap((problem) => problem.waits).map((wait) => [JSON.stringify(wait), wait]),
        );
        return {
          ...summaryOf(sheet),
          problems: own.length,
          withheld: own.filter((problem) => problem.waits.length > 0).length,
          withheldFor: [...new Set(waits.values().map(({ title }) => title))],
          waits: [...waits.values()],
        };
      }),
    };
  },
});

export const getSheet = operation({
  name: "problems.getSheet",
  summary: "Gets a sheet with the marks that say where its problems and solutions begin.",
  kind: "read",
  input: z.strictObject({ sheetId: sheetIdField }),
  output: z
    .object({
      ...summaryFields,
      version: z.int(),
      activityId: z.string().nullable(),
      isReleased: z.boolean(),
      marks: z.array(Mark),
      removed: z.array(Removed),
      lastMarkId: z.int().meta({ description: "Give a new mark a higher `markId` than this." }),
      texts: z.array(SheetText).meta({ description: "Empty unless a model has read its PDFs." }),
      modelJob: JobProgress.nullable().meta({ description: "Null unless a model is reading it." }),
      fileNames: z.object({ problems: z.string().nullable(), solutions: z.string().nullable() }),
      gradedWork: z
        .array(z.object({ activityId: z.string(), title: z.string() }))
        .meta({ description: "The choices for `activityId`." }),
      modules: z.array(z.object({ moduleId: z.string(), title: z.string() })),
    })
    .meta({ id: "Sheet" }),
  policy: editsSheet,
  isPending: ({ state, modelJob }) => state === "reading" && modelJob === null,
  async handle({ found: { row }, db, slices }) {
    const sources = await sheetFiles.list(db, { ...ofSheet(row), name: "source" });
    const nameOf = (role: FileRole) => sources.find((each) => each.role === role)?.file_name ?? null;
    return {
      ...summaryOf(row),
      lastMarkId: lastMarkIdOf(row),
      version: row.version,
      activityId: row.activity_id,
      isReleased: row.is_released,
      marks: row.marks,
      removed: row.removed_marks ?? [],
      texts: row.texts ?? [],
      modelJob: row.job_token === null ? null : await jobAbout(db, [readWithModel], row.job_token),
      fileNames: { problems: nameOf("problems"), solutions: nameOf("solutions") },
      gradedWork: (await workInCourse({ database: db, slices }, row.course_id))
        .filter(({ id, graded, declared }) => id === row.activity_id || (graded && !declared.isParticipation))
        .map(({ id, title }) => ({
          activityId: id,
          title,
        })),
      modules: [...(await moduleTitles(db, row.course_id, { drafts: true }))].flatMap(([moduleId, title]) =>
        moduleId === "" ? [] : { moduleId, title },
      ),
    };
  },
});

export const getSheetStrips = operation({
  name: "problems.getSheetStrips",
  summary: "Gets the files of a sheet as the strips between which they can be cut.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ sheetId: sheetIdField }),
  output: z.object({ problems: StrippedFile, solutions: StrippedFile, images: z.array(ProblemImage) }),
  policy: editsSheet,
  prepare: (context) => loadStrips(context, context.files, context.found.row),
  async handle({ found: { row }, db, facts: files }) {
    const pages = [files.problems, files.solutions].flatMap((file) =>
      file.pages.map(({ imageId }) => imageId),
    );
    return { ...files, images: await picturesOf(db, row, [...pages, ...pictureIdsIn(files)]) };
  },
});
