import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { teaches } from "#slices/courses/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { attemptForGraders } from "../grading/counted-grades.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { seesSubmission } from "../policy.ts";
import { operation } from "../tables.ts";
import { attemptKey, attemptRows, filesOfAttempts } from "./attempts.ts";
import { loadParticipation } from "./own-attempts.ts";
import { submissionIdField } from "./submission-schema.ts";

/** Returns a file of the latest attempt, or of an earlier one. Students only get attempts that they took part in. */
export const downloadSubmission = operation({
  name: "assignments.downloadSubmission",
  summary: "Downloads a file of a submission.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({
    submissionId: submissionIdField,
    attempt: z.int().min(1).optional().meta({
      description: "The attempt. Default: the latest, or for graders the one that `getSubmission` returns.",
    }),
    place: z.int().min(1).default(1).meta({ description: "The number of the file, starting at 1." }),
  }),
  output: FileReference,
  policy: seesSubmission,
  async handle({ input, found: { row: work, access }, actor, db, slices, now }) {
    const names = await nameView(db, work.assignment_id, [work.student_id]);
    const { ownsAttempt } = await loadParticipation(db, [work.id]);
    const isOwn = (attempt: number) =>
      actor.kind === "person" && ownsAttempt(actor.personId, { submission_id: work.id, attempt });
    const attempts = await attemptRows.list(db, { submission_id: work.id });
    const readable = attempts.filter(({ attempt }) => teaches(access) || isOwn(attempt));
    const assignment = await assignmentRow(db, work.assignment_id);
    const wanted =
      teaches(access) && !isOwn(input.attempt ?? work.attempt)
        ? await attemptForGraders({ database: db, slices, now }, assignment, work, input.attempt)
        : input.attempt;
    const row = readable.findLast(({ attempt }) => attempt === (wanted ?? attempt));
    if (row === undefined)
      throw new Refusal(
        "not_found",
        `This submission has no attempt ${input.attempt ?? 1} that you can open.`,
      );
    const files = (await filesOfAttempts(db, [row])).get(attemptKey(row)) ?? [];
    const file = files[input.place - 1];
    if (file === undefined)
      throw new Refusal(
        "not_found",
        `This attempt has ${files.length} files. File ${input.place} doesn't exist.`,
      );
    if (isOwn(row.attempt)) return file;
    return names.fileOf(work.student_id, file, input.place, work.id);
  },
});
