/** The instructor shows how one problem, part or solution begins, and gets marks for all that begin alike. */

import { z } from "zod";
import type { BlobStore } from "#engines/blobs/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { keepingConfirmed } from "../marks/confirmed.ts";
import { type Conventions, conventionsOf } from "../marks/conventions.ts";
import { proposeMarks as propose } from "../marks/find-marks.ts";
import { lastMarkIdOf, Mark, marksMax, Removed } from "../marks/marks.ts";
import { editsSheet } from "../policy.ts";
import { sheetIdField } from "../schema.ts";
import { operation, type ProblemSheetsTable } from "../tables.ts";
import { loadStrips, ofSheet, type Reading } from "./files.ts";

/** A command only because its input is too long for an address. It changes nothing: send the result to `saveSheet`. */
export const proposeMarks = operation({
  name: "problems.proposeMarks",
  summary:
    "Proposes all marks of a sheet again, from those that you have set and from the course's other sheets.",
  kind: "command",
  input: z.strictObject({
    sheetId: sheetIdField,
    marks: z.array(Mark).max(marksMax).meta({
      description:
        "Those that aren't `isProposed` stay, and so do all of a confirmed problem, unless it has the example.",
    }),
    exampleId: z.int().optional().meta({ description: "The `markId` of the one whose siblings you want." }),
    removed: z.array(Removed).max(marksMax).optional().meta({
      description: "These aren't proposed again. Without it, those that were saved with the sheet.",
    }),
  }),
  output: z.object({ marks: z.array(Mark) }),
  policy: editsSheet,
  async prepare(context) {
    const { input, found } = context;
    const { blobs } = context.services;
    requireFit(input.marks, found.row);
    const example = input.marks.find(({ markId }) => markId === input.exampleId);
    const conventions = await courseConventions(context, blobs, found.row);
    const { marks, removed = found.row.removed_marks ?? [] } = input;
    const known = { marks, removed, example, conventions, lastId: lastMarkIdOf(found.row) };
    const files = await loadStrips(context, blobs, found.row);
    const confirmed = await context.read((db) =>
      db
        .selectFrom("problems")
        .select("mark_id")
        .where((row) => row.and(ofSheet(found.row)))
        .execute(),
    );
    const confirmedIds = confirmed.map(({ mark_id }) => mark_id);
    return keepingConfirmed(propose(files, known), { marks, example, confirmedIds }, files);
  },
  async handle({ facts: marks, skipAudit }) {
    skipAudit();
    return { marks };
  },
});

/** A course has a few kinds of sheets, such as homework and exams. */
const rememberedSheetsMax = 2;

/** How the sheets that were confirmed last begin their problems, parts and solutions. The latest one wins. */
export async function courseConventions(
  reading: Reading,
  blobs: Pick<BlobStore, "open">,
  { id, course_id }: ProblemSheetsTable,
): Promise<Conventions> {
  const sheets = await reading.read((db) =>
    db
      .selectFrom("problem_sheets")
      .select(["id", "course_id", "marks"])
      .where("course_id", "=", course_id)
      .where("id", "!=", id)
      .where("state", "in", ["cutting", "confirmed"])
      .where("removed_at", "is", null)
      .orderBy("updated_at", "desc")
      .limit(rememberedSheetsMax)
      .execute(),
  );
  const conventions: Conventions = {};
  for (const sheet of sheets.toReversed())
    Object.assign(conventions, conventionsOf(sheet.marks, await loadStrips(reading, blobs, sheet)));
  return conventions;
}

export const stripCountsOf = (row: ProblemSheetsTable) => ({
  problems: row.problem_strips,
  solutions: row.solution_strips,
});

/** Refuses marks that no page would send. */
export function requireFit(marks: readonly Mark[], row: ProblemSheetsTable): void {
  const isMisplaced = ({ file, at, kind, area }: Mark) =>
    at >= stripCountsOf(row)[file] ||
    (file === "solutions" && (kind === "problem" || kind === "part")) ||
    (area !== null && (kind !== "figure" || area.left >= area.right || area.top >= area.bottom));
  if (marks.some(isMisplaced) || new Set(marks.map(({ markId }) => markId)).size < marks.length)
    throw invalidField("marks", "These marks don't fit the sheet. Reload the page.");
}
