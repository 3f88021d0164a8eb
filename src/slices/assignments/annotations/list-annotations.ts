import { z } from "zod";
import { changedBy, teaches } from "#slices/courses/api.ts";
import { seesSubmission } from "../policy.ts";
import { hadPartIn } from "../submissions/owners.ts";
import { submissionIdField } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { Annotation } from "./annotation-schema.ts";
import { annotationsForGrader, annotationsForStudent, toAnnotations } from "./annotations.ts";

/** Lists the annotations that the caller may see, oldest first. Each names its file or text by hash. */
export const listAnnotations = operation({
  name: "assignments.listAnnotations",
  summary: "Lists the highlights, comments and drawings on a submission. Students see them with their grade.",
  kind: "read",
  input: z.strictObject({ submissionId: submissionIdField }),
  output: z.object({ annotations: z.array(Annotation) }),
  policy: seesSubmission,
  async handle({ found: { row: work, access }, actor, db }) {
    const viewerId = changedBy(actor);
    const isOwn = work.student_id === viewerId || (await hadPartIn(db, work.id, viewerId));
    const rows =
      teaches(access) && !isOwn
        ? await annotationsForGrader(db, work, viewerId)
        : await annotationsForStudent(db, work.id, viewerId);
    return { annotations: await toAnnotations(db, rows) };
  },
});
