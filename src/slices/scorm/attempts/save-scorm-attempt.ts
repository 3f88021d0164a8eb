import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { studiesPackage } from "../policy.ts";
import { packageIdField, partField, ScormValue, valuesLengthMax, valuesMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { findAttempt } from "./attempts.ts";
import {
  afterReport,
  isFinished,
  isUnscoredSuccess,
  notStarted,
  progressOf,
  storedProgress,
  worthOf,
} from "./progress.ts";
import { packageFacts } from "./results.ts";

/** The most earlier results that an attempt keeps. Beyond this, an improvement counts as made together with the next one. */
const earlierResultsMax = 100;

/** The values replace those saved before, so an empty list starts over. That never lowers the result. It's safe to repeat. */
export const saveScormAttempt = operation({
  name: "scorm.saveScormAttempt",
  summary: "Saves what a part of a SCORM package reports: where you are, and your score.",
  kind: "command",
  hasDeadline: true,
  input: z.strictObject({
    packageId: packageIdField,
    part: partField,
    values: z.array(ScormValue).max(valuesMax),
  }),
  output: z.object({}),
  policy: studiesPackage,
  async handle({ input, found: { row, courseId }, tx, actor, now, newId, skipAudit }) {
    const data = input.values;
    if (JSON.stringify(data).length > valuesLengthMax)
      throw invalidField("values", "This package wants to save more than SCORM allows.");
    const studentId = personOf(actor).personId;
    const { part, attempt } = await findAttempt(tx, row, studentId, input.part);
    const kept = attempt === undefined ? notStarted : storedProgress(attempt);
    const best = attempt?.is_final === true ? kept : afterReport(kept, progressOf(part, input.values));
    const becomesFinal = attempt?.is_final === false && input.values.length === 0 && isUnscoredSuccess(kept);
    const isImproved = attempt?.finished_at != null && worthOf(best) > worthOf(kept);
    const earlier = (attempt?.earlier_results ?? []).slice(0, earlierResultsMax - 1);
    const changes = {
      ...best,
      ...(isImproved && { earlier_results: [...earlier, { ...kept, until: now }] }),
      ...(becomesFinal && { is_final: true }),
      data,
      finished_at: attempt?.finished_at ?? (isFinished(best) ? now : null),
      updated_at: now,
    };
    await tx
      .insertInto("scorm_attempts")
      .values({
        id: newId(),
        course_id: courseId,
        package_id: row.id,
        student_id: studentId,
        part: input.part,
        is_final: false,
        earlier_results: [],
        ...changes,
      })
      .onConflict((conflict) =>
        conflict.columns(["course_id", "student_id", "package_id", "part"]).doUpdateSet(changes),
      )
      .execute();
    // Only a save that can change a grade is worth an entry in the audit trail.
    if (best.status === attempt?.status && best.score === attempt.score) skipAudit();
    await recordFacts(tx, packageFacts, row.id, [studentId]);
    return {};
  },
});
