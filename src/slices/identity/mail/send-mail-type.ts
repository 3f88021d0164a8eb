/** Only the name of the job that sends an email. It's separate from the job, because code that the job uses queues emails itself. */
import type { JobType } from "#kernel/declare/job.ts";

export const sendMailType: JobType<{ mailId: string }> = { name: "identity.sendMail" };
