import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { outlineOf, spansOf } from "#shared/sheets/spans.ts";
import { activitiesIn } from "#slices/activities/api.ts";
import { idField, manages, onlyStaff, versionField } from "#slices/courses/api.ts";
import { moduleIdField } from "#slices/materials/api.ts";
import { moduleTitles } from "#slices/skills/api.ts";
import { problemsChanged } from "../events.ts";
import {
  charactersIn,
  lastMarkIdOf,
  Mark,
  marksMax,
  Removed,
  SheetText,
  sheetTextCharactersMax,
  textsMax,
} from "../marks/marks.ts";
import { editsSheet, sheetRows } from "../policy.ts";
import { courseProblemsMax, partsMax, problemsMax, sheetIdField } from "../schema.ts";
import type { ProblemSheetsTable } from "../tables.ts";
import { operation } from "../tables.ts";
import { confirmedProblems } from "../work/open-problems.ts";
import { requireIdle } from "./add-sheet.ts";
import { requireFit, stripCountsOf } from "./propose-marks.ts";
import { cutSheet } from "./sheet-jobs.ts";

/** Confirming is the only way in which anything of a sheet reaches students. */
export const saveSheet = operation({
  name: "problems.saveSheet",
  summary: "Saves the marks of a sheet as a draft, or confirms them and gives its problems to students.",
  kind: "command",
  input: z.strictObject({
    sheetId: sheetIdField,
    version: versionField("the sheet"),
    title: lineField(100, "Students see it with each problem."),
    moduleId: moduleIdField.nullable().default(null),
    activityId: idField("graded work that asks these problems").nullable().default(null),
    marks: z.array(Mark).max(marksMax),
    removed: z
      .array(Removed)
      .max(marksMax)
      .optional()
      .meta({ description: "These aren't proposed again. Without it, the sheet keeps its list." }),
    corrections: z
      .array(SheetText)
      .max(textsMax)
      .default([])
      .meta({ description: "Those of its `texts` that you have changed." }),
    isReleased: z
      .boolean()
      .default(false)
      .meta({ description: "For instructors: shows its problems without waiting for work or materials." }),
    isConfirmed: z.boolean().default(false),
  }),
  output: z.object({ version: z.int() }),
  policy: editsSheet,
  refusals: { sheet_busy: "failed_precondition" },
  async handle(context) {
    const {
      input,
      tx,
      newId,
      enqueue,
      found: { row, access },
    } = context;
    const { title, moduleId, activityId, marks, isReleased, isConfirmed } = input;
    const courseId = row.course_id;
    requireIdle(row);
    await sheetRows.requireVersion(tx, row, input.version);
    if (moduleId !== null && !(await moduleTitles(tx, courseId, { drafts: true })).has(moduleId))
      throw invalidField("moduleId", "Choose a module of this course.");
    if (
      activityId !== null &&
      activityId !== row.activity_id &&
      !(await activitiesIn(tx, [courseId])).some(({ id }) => id === activityId)
    )
      throw invalidField("activityId", "Choose work of this course.");
    const stopsWaiting =
      (isReleased && !row.is_released) || (row.activity_id !== null && activityId !== row.activity_id);
    if (stopsWaiting && !manages(access))
      throw new Refusal(
        "forbidden",
        "Students could see solutions sooner, so only an instructor can do this.",
      );
    if (
      (stopsWaiting || (row.module_id !== "" && moduleId !== row.module_id)) &&
      !isConfirmed &&
      (await confirmedProblems(tx, courseId)).some(({ sheet }) => sheet.id === row.id)
    )
      throw invalidField(
        "isConfirmed",
        "This change could show hidden problems to students. Confirm the sheet to make it.",
      );
    const others = await tx
      .selectFrom("problems")
      .select("id")
      .where("course_id", "=", courseId)
      .where("sheet_id", "!=", row.id)
      .execute();
    requireFit(marks, row);
    const mistake = isConfirmed ? whyUnready(marks, row, courseProblemsMax - others.length) : null;
    if (mistake !== null) throw invalidField("marks", mistake);
    const token = isConfirmed ? newId() : null;
    const { version } = await sheetRows.update(context, row, {
      title,
      module_id: moduleId ?? "",
      activity_id: activityId,
      is_released: isReleased,
      last_mark_id: lastMarkIdOf(row),
      removed_marks: input.removed ?? row.removed_marks,
      // Students will work on confirmed problems and parts, so their marks stop being proposals, which a later proposal could replace.
      marks: marks.map((mark) =>
        isConfirmed && (mark.kind === "problem" || mark.kind === "part")
          ? { ...mark, isProposed: false }
          : mark,
      ),
      ...(input.corrections.length > 0 && { texts: corrected(row.texts ?? [], input.corrections) }),
      failure: "",
      state: isConfirmed ? "cutting" : "draft",
      job_token: token,
    });
    if (token !== null) await enqueue(cutSheet, { courseId, sheetId: row.id, token });
    return { version };
  },
});

/** A correction replaces the text of the same paragraph. */
function corrected(texts: readonly SheetText[], corrections: readonly SheetText[]): SheetText[] {
  const keyOf = ({ file, at, end, isFigure }: SheetText) => `${file} ${at} ${end} ${isFigure}`;
  const byKey = new Map(corrections.map((each) => [keyOf(each), each]));
  const all = texts.map((text) => byKey.get(keyOf(text)) ?? text);
  if (byKey.values().some((each) => !all.includes(each)))
    throw invalidField("corrections", "These corrections don't fit the sheet. Reload the page.");
  if (charactersIn(all) > 2 * sheetTextCharactersMax)
    throw invalidField("corrections", "The sheet's text is too long.");
  return all;
}

/** Returns why the sheet can't be confirmed yet, or null if it can. A draft may be saved with these faults. */
function whyUnready(marks: readonly Mark[], row: ProblemSheetsTable, room: number): string | null {
  const spans = spansOf(marks, stripCountsOf(row));
  const outline = outlineOf(spans);
  const kept = outline.filter(({ problem }) => !problem.isDropped);
  const ids = new Set(
    outline.flatMap(({ problem, parts }) => [problem, ...parts].map(({ markId }) => markId)),
  );
  if (kept.length === 0) return "Mark at least one problem.";
  if (kept.length > problemsMax)
    return `A sheet can have at most ${problemsMax} problems. Drop some, or split the file.`;
  if (kept.length > room) return `A course can have at most ${courseProblemsMax} problems.`;
  if (kept.some(({ parts }) => parts.length > partsMax))
    return `A problem can have at most ${partsMax} parts.`;
  if (spans.some(({ kind, markId }) => kind === "part" && !ids.has(markId)))
    return "Mark where the problem begins before its first part.";
  if (spans.some(({ kind, solves }) => kind === "solution" && !ids.has(solves)))
    return "Choose the problem that each solution belongs to.";
  if (marks.some(({ kind, solves }) => kind === "figure" && !ids.has(solves)))
    return "Choose the problem that each figure belongs to.";
  return kept.some(
    ({ problem, parts }) =>
      problem.label === "" ||
      [problem, ...parts].every(({ at, offset, end, endOffset }) => at === end && offset === endOffset),
  )
    ? "Give each problem a number and some text."
    : null;
}

/** Removing a sheet keeps students' work on its problems. The work appears again when the sheet is restored. */
export const setSheetRemoved = operation({
  name: "problems.setSheetRemoved",
  summary: "Takes a sheet and its problems away from students, or brings it back.",
  kind: "command",
  input: z.strictObject({ sheetId: sheetIdField, isRemoved: z.boolean() }),
  output: z.object({}),
  policy: sheetRows.policy("teaches the sheet's course", onlyStaff),
  async handle(context) {
    const {
      input,
      now,
      emit,
      found: { row },
    } = context;
    await sheetRows.update(context, row, { removed_at: input.isRemoved ? now : null });
    emit(problemsChanged, { courseId: row.course_id, sheetId: row.id });
    return {};
  },
});
