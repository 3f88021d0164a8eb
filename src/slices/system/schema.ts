/** The API's types for the system slice. Times are milliseconds UTC. */
import { z } from "zod";
import { operationFor } from "#kernel/declare/operation.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { type JobEntry, jobNamed } from "#kernel/jobs/job-admin.ts";
import { JobProgress, jobStateField } from "#kernel/jobs/progress.ts";

/** Operations without tables of their own. Jobs and audit entries belong to the kernel. */
export const operation = operationFor<Record<never, never>>();

const instant = z.int().nonnegative();

export const idField = z.uuid().meta({ description: "An id returned by another operation." });

export const Job = z
  .object({
    id: idField,
    name: z.string().meta({ description: "What the job does, such as materials.readPdf." }),
    state: jobStateField,
    attempt: z.int().nonnegative().meta({ description: "The number of attempts so far." }),
    dueAt: instant.meta({ description: "The job doesn't start before this time." }),
    reason: z.string().nullable().meta({ description: "Why the last attempt failed. Null if it didn't." }),
    createdAt: instant,
    finishedAt: instant.nullable().meta({ description: "When the job was done, parked or canceled." }),
    title: z.string().meta({ description: 'What the job does, for people: "Copy a course".' }),
    fraction: JobProgress.shape.fraction,
    sentence: JobProgress.shape.sentence,
  })
  .meta({ id: "Job" });

/** Adds the job's title. A job from a newer version only has its name. */
export function withTitle(slices: readonly Slice[], entry: JobEntry): z.output<typeof Job> {
  return { ...entry, title: jobNamed(slices, entry.name)?.title ?? entry.name };
}
