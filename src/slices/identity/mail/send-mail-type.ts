/** The job that sends an email, by name, because what it sends needs to queue emails itself. */
import type { JobType } from "#kernel/declare/job.ts";

export const sendMailType: JobType<{ mailId: string }> = { name: "identity.sendMail" };
