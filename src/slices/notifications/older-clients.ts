/**
 * Older clients look for the id of a notification's subject in a field of its kind. Only this file knows those fields.
 * Don't add any: `subjectKind` and `subjectId` work for every kind.
 */
import { z } from "zod";
import type { Subject } from "#contributions/subject.ts";

export const NotificationSubject = z
  .object({
    announcementId: z.string().nullable(),
    materialId: z.string().nullable(),
    assignmentId: z.string().nullable(),
    threadId: z.string().nullable(),
    submissionId: z
      .string()
      .nullable()
      .meta({ description: "The submission to look at. Only for people who grade it." }),
  })
  .meta({ id: "NotificationSubject" });

export function subjectFields(
  about: Subject,
  id: string,
  parentId: string | null,
): z.output<typeof NotificationSubject> {
  const idOf = (kind: string) => (kind === about.kind ? id : kind === about.parentKind ? parentId : null);
  return {
    announcementId: idOf("announcement"),
    materialId: idOf("material"),
    assignmentId: idOf("assignment"),
    threadId: idOf("thread"),
    submissionId: idOf("submission"),
  };
}
