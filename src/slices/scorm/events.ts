/** The events of the scorm slice. */
import { eventType } from "#kernel/declare/event.ts";

type PackageFacts = { packageId: string; courseId: string };

/** It was added or changed. */
export const packageSaved = eventType<PackageFacts & { isPublished: boolean }>("scorm_package.saved");
export const packageDeleted = eventType<PackageFacts>("scorm_package.deleted");
/** A student has finished all of its parts. */
export const packageFinished = eventType<PackageFacts & { studentId: string }>("scorm_package.finished");
