/** The job that answers a request for a new password, by name. */
import type { JobType } from "#kernel/declare/job.ts";

export const answerResetType: JobType<{ requestId: string }> = { name: "identity.answerPasswordReset" };
