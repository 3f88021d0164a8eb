/** An instructor sees what it costs to have a model read a sheet, starts that, and can stop it. */

import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { jobAbout } from "#kernel/jobs/progress.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { PageReadingOffer, pageReadingOffer } from "#slices/materials/api.ts";
import { editsSheet, sheetRows } from "../policy.ts";
import { sheetIdField } from "../schema.ts";
import { requireIdle } from "../sheets/add-sheet.ts";
import { loadStrips } from "../sheets/files.ts";
import { release } from "../sheets/waiting.ts";
import { operation } from "../tables.ts";
import { readWithModel } from "./model-job.ts";
import { unreadPages } from "./read-lines.ts";

/** A page of a file that isn't a PDF has about this many paragraphs. */
const stripsPerPage = 25;

export const getSheetModel = operation({
  name: "problems.getSheetModel",
  summary: "Says whether a model can read a sheet for you, and what that would cost.",
  kind: "read",
  input: z.strictObject({ sheetId: sheetIdField }),
  output: z.object({
    offer: PageReadingOffer.nullable().meta({
      description: "Null if there is no model that sees, or you can't use it.",
    }),
    unreadPages: z.int().meta({ description: "Each column of a page counts. A page is only read once." }),
  }),
  policy: editsSheet,
  async prepare(context) {
    const { row } = context.found;
    const files = await loadStrips(context, context.files, row);
    return unreadPages(files, row.texts ?? []).length;
  },
  async handle({ db, actor, now, found: { row }, facts: unread }) {
    // Finding the structure costs about as much as reading the pages.
    const pages = unread + Math.ceil((row.problem_strips + row.solution_strips) / stripsPerPage);
    const asked = {
      personId: changedBy(actor),
      courseId: row.course_id,
      now: exactTime(now),
      pages,
    };
    return { offer: await pageReadingOffer(db, asked), unreadPages: unread };
  },
});

/** Follow it with `getSheet`. Nothing reaches students until the sheet is confirmed. */
export const startSheetModel = operation({
  name: "problems.startSheetModel",
  summary:
    "Has the school's model write a sheet down, and propose its problems, steps, hints and final answers.",
  kind: "command",
  input: z.strictObject({ sheetId: sheetIdField, version: versionField("the sheet") }),
  output: z.object({}),
  policy: editsSheet,
  refusals: { sheet_busy: "failed_precondition", no_model: "failed_precondition" },
  async handle(context) {
    const { tx, input, actor, now, newId, enqueue } = context;
    const { row } = context.found;
    requireIdle(row);
    await sheetRows.requireVersion(tx, row, input.version);
    const use = { personId: changedBy(actor), courseId: row.course_id };
    if ((await pageReadingOffer(tx, { ...use, now, pages: 1 })) === null)
      throw new Refusal("no_model", "No model can read pages for this course right now.");
    const token = newId();
    await sheetRows.update(context, row, { state: "reading", failure: "", job_token: token });
    await enqueue(readWithModel, { ...use, sheetId: row.id, token });
    return {};
  },
});

export const stopSheetModel = operation({
  name: "problems.stopSheetModel",
  summary: "Stops the model that is reading a sheet. The pages that it has read are kept.",
  kind: "command",
  input: z.strictObject({ sheetId: sheetIdField }),
  output: z.object({}),
  policy: editsSheet,
  async handle({ tx, now, found: { row } }) {
    const job = row.job_token === null ? null : await jobAbout(tx, [readWithModel], row.job_token);
    if (job === null) return {};
    await withdrawJob(tx, job.id, now);
    await release(tx, row, {});
    return {};
  },
});
