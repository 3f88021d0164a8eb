import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { membersOf } from "../grading/grade-writer.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { seesSubmission } from "../policy.ts";
import { operation } from "../tables.ts";
import { attemptKey, filesOfAttempts } from "./attempts.ts";
import { submissionIdField } from "./submission-schema.ts";

/** Returns a file of the latest attempt, or of an earlier one. */
export const downloadSubmission = operation({
  name: "assignments.downloadSubmission",
  summary: "Downloads a file of a submission.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({
    submissionId: submissionIdField,
    attempt: z.int().min(1).optional().meta({ description: "The attempt. Default: the latest." }),
    place: z.int().min(1).default(1).meta({ description: "The number of the file, starting at 1." }),
  }),
  output: FileReference,
  policy: seesSubmission,
  async handle({ input, found: { row: work }, actor, db }) {
    const names = await nameView(db, work.assignment_id, [work.student_id]);
    const isOwn = async (attempt: number) =>
      actor.kind === "person" &&
      [work.student_id, ...(await membersOf(db, { ...work, attempt }))].includes(actor.personId);
    let select = db
      .selectFrom("submission_attempts")
      .selectAll()
      .where("submission_id", "=", input.submissionId)
      .orderBy("attempt", "desc")
      .limit(1);
    // Graders who don't see names don't know how many attempts there are, and always get the latest.
    if (input.attempt !== undefined && (!names.hidesNames || (await isOwn(input.attempt))))
      select = select.where("attempt", "=", input.attempt);
    const row = await select.executeTakeFirst();
    if (row === undefined) throw new Refusal("not_found", `This submission has no attempt ${input.attempt}.`);
    const files = (await filesOfAttempts(db, [row])).get(attemptKey(row)) ?? [];
    const file = files[input.place - 1];
    if (file === undefined)
      throw new Refusal(
        "not_found",
        `This attempt has ${files.length} files. File ${input.place} doesn't exist.`,
      );
    if (await isOwn(row.attempt)) return file;
    return { ...file, fileName: names.fileNameOf(work.student_id, file.fileName, input.place) };
  },
});
