import { z } from "zod";
import { lanes } from "#kernel/declare/job.ts";
import { insertInvitation, mailInvitation } from "../invitations/invitations.ts";
import { accountMergedMail } from "../mail/mail-texts.ts";
import { type MailStep, postMail } from "../mail/mails.ts";
import { schoolId } from "../school/school.ts";
import { job } from "../tables.ts";
import { answerResetType } from "./answer-reset-type.ts";
import { insertReset, mailedResetMs } from "./password-resets.ts";

/**
 * Looks up who asked for a new password and emails the link. Unknown addresses get nothing. People who haven't joined
 * yet get their invitation again, because that's the link they need.
 */
export const answerPasswordReset = job({
  name: answerResetType.name,
  title: "Answer a request for a new password",
  lane: lanes.mail,
  inputSchema: z.strictObject({ requestId: z.string() }),
  async run({ input: { requestId }, write }) {
    await write(async (step) => {
      const { tx, now, newId } = step;
      const asked = await tx
        .deleteFrom("password_reset_requests")
        .where("id", "=", requestId)
        .returning("email")
        .executeTakeFirst();
      if (asked === undefined) return;
      const person = await tx
        .selectFrom("people")
        .select(["id", "active", "password_hash", "merged_into"])
        .where("email", "=", asked.email)
        .executeTakeFirst();
      if (person !== undefined && person.merged_into !== null) {
        await tellOfMerge(step, { personId: person.merged_into, address: asked.email, requestId });
        return;
      }
      if (person === undefined || !person.active) return;
      if (person.password_hash === null) {
        await mailInvitation(step, await insertInvitation(tx, { id: newId(), personId: person.id, now }));
        return;
      }
      const options = { personId: person.id, madeBy: null, holdsMs: mailedResetMs };
      const { id } = await insertReset(step, options);
      const key = `password reset ${id}`;
      await postMail(step, { personId: person.id, key, kind: "password_reset", aboutId: id });
    });
    return {};
  },
});

/** Answers a reset request for a merged account's address. The email has no reset link, but says which account was kept. */
async function tellOfMerge(
  step: MailStep,
  options: { readonly personId: string; readonly address: string; readonly requestId: string },
): Promise<void> {
  const { personId, address, requestId } = options;
  const reader = await step.tx
    .selectFrom("people")
    .innerJoin("school", (join) => join.on("school.id", "=", schoolId))
    .select(["people.name as name", "people.email as email", "school.name as schoolName"])
    .where("people.id", "=", personId)
    .where("people.active", "=", true)
    .executeTakeFirst();
  if (reader === undefined) return;
  const { subject, text: body } = accountMergedMail(reader, reader.email);
  const key = `account merged ${requestId}`;
  await postMail(step, { personId, key, kind: "message", address, subject, body });
}
