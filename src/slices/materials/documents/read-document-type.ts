/** The job that converts an office document, by name, so that callers don't need to load it. */
import type { JobType } from "#kernel/declare/job.ts";

export const readDocumentType: JobType<{ sha256: string }> = { name: "materials.readDocument" };
