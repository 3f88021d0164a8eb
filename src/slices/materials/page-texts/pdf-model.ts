/** An instructor sees what it costs to have a model read a PDF, starts that, and can stop it. */
import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { hasStopped, jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { changedBy } from "#slices/courses/api.ts";
import { materialUpdated } from "../events.ts";
import { changesMaterial } from "../policy.ts";
import { materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { PageReadingOffer, pageReadingOffer } from "./offer.ts";
import { pdfRefusals, requirePdf, unreadPagesOf } from "./pdf-texts.ts";
import { readPdfWithModel } from "./read-pdf-job.ts";

const input = z.strictObject({ materialId: materialIdField });

export const getPdfModel = operation({
  name: "materials.getPdfModel",
  summary:
    "Says whether a model can write down the pages of a PDF for you, what that would cost, and how far it is.",
  kind: "read",
  input,
  output: z.object({
    offer: PageReadingOffer.nullable().meta({
      description: "Null if there is no model that sees, or you can't use it.",
    }),
    unreadPages: z.int().meta({ description: "Among the first 500. A page is only read once." }),
    job: jobField,
  }),
  policy: changesMaterial,
  async handle({ db, actor, now, found: { row } }) {
    const pages = (await unreadPagesOf(db, row)).length;
    const asked = {
      personId: changedBy(actor),
      courseId: row.course_id,
      now: exactTime(now),
      pages,
    };
    const job = await jobAbout(db, [readPdfWithModel], row.id);
    return {
      offer: await pageReadingOffer(db, asked),
      unreadPages: pages,
      job: job?.state === "cancelled" ? null : job,
    };
  },
});

/** Follow it with `getPdfModel`. Students get each page's text as soon as it's there. */
export const startPdfModel = operation({
  name: "materials.startPdfModel",
  summary:
    "Has the school's model write down the pages of a PDF, for search, the tutor, screen readers and phones.",
  kind: "command",
  input,
  output: z.object({}),
  policy: changesMaterial,
  refusals: { ...pdfRefusals, no_model: "failed_precondition" },
  async handle({ tx, actor, now, enqueue, found: { row } }) {
    requirePdf(row);
    const use = { personId: changedBy(actor), courseId: row.course_id };
    if ((await pageReadingOffer(tx, { ...use, now, pages: 1 })) === null)
      throw new Refusal("no_model", "No model can read pages for this course right now.");
    const earlier = await jobAbout(tx, [readPdfWithModel], row.id);
    if (!hasStopped(earlier)) return {};
    // Withdraw the parked job. Otherwise it would show as the latest job once the new one is done.
    if (earlier?.state === "parked") await withdrawJob(tx, earlier.id, now);
    await enqueue(
      readPdfWithModel,
      { ...use, materialId: row.id, sha256: row.sha256, isAutomatic: false },
      { courseId: row.course_id },
    );
    return {};
  },
});

export const stopPdfModel = operation({
  name: "materials.stopPdfModel",
  summary: "Stops the model that is reading a PDF. The pages that it has read are kept.",
  kind: "command",
  input,
  output: z.object({}),
  policy: changesMaterial,
  async handle({ tx, now, emit, found: { row } }) {
    const job = await jobAbout(tx, [readPdfWithModel], row.id);
    if (job === null || hasStopped(job)) return {};
    await withdrawJob(tx, job.id, now);
    emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
    return {};
  },
});
