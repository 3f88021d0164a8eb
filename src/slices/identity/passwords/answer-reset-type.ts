/** Only the name of the job that answers a request for a new password, without its implementation. */
import type { JobType } from "#kernel/declare/job.ts";

export const answerResetType: JobType<{ requestId: string }> = { name: "identity.answerPasswordReset" };
