import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { hasRole, personOf } from "#kernel/declare/policy.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { personDeactivated } from "../events.ts";
import { mergeNoticeMail } from "../mail/mail-texts.ts";
import { postMail } from "../mail/mails.ts";
import { fillStudentNumber, requireAnotherAdmin } from "../people/people.ts";
import { idField, nameLengthMax } from "../schema.ts";
import { findSchool } from "../school/school.ts";
import { endAddedAccess } from "../sign-up/end-earlier-access.ts";
import { operation } from "../tables.ts";
import { closeAccount } from "./close-account.ts";
import {
  isNameTyped,
  mergeById,
  mergeOfRow,
  mergePair,
  mergePeopleType,
  mergeRefusals,
  PersonMerge,
  requireMergeable,
} from "./merges.ts";

const choicesMax = 200;

/**
 * Merges two accounts of one person. One is closed immediately, so that nothing is added to it. A job then moves its
 * data and finishes even if nodes fail. There is no way back, so you have to type the name. You always keep your own
 * account, and the school keeps an admin with a password.
 */
export const mergePeople = operation({
  name: "identity.mergePeople",
  summary: "Merges one of a person's accounts into another. This can't be undone.",
  kind: "command",
  input: z.strictObject({
    ...mergePair,
    confirmName: z
      .string()
      .max(nameLengthMax)
      .meta({ description: "The name of the account that is merged and removed, to confirm." }),
    choices: z
      .array(z.strictObject({ activityId: idField, accountId: idField }).meta({ id: "MergeChoice" }))
      .max(choicesMax)
      .default([])
      .meta({
        description: "For work that both accounts have a grade for: the account whose grade and dates count.",
      }),
  }),
  output: PersonMerge,
  policy: hasRole("admin"),
  refusals: { ...mergeRefusals, last_admin: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, now, newId, emit, enqueue } = context;
    const adminId = personOf(actor).personId;
    const { from, into } = await requireMergeable(tx, { ...input, adminId });
    demandSignInForAdmins(context.actor, [...from.roles, ...into.roles]);
    await requireAnotherAdmin(tx, from);
    if (!isNameTyped(from.name, input.confirmName))
      throw invalidField("confirmName", `Enter the name of the account to remove: ${from.name}.`);
    if (input.choices.some(({ accountId }) => accountId !== from.id && accountId !== into.id))
      throw invalidField("choices", "Choose one of the two accounts.");
    await tx
      .updateTable("people")
      .set((each) => ({ active: false, merged_into: into.id, version: each("version", "+", 1) }))
      .where("id", "=", from.id)
      .execute();
    await fillStudentNumber(tx, into.id, from.studentNumber);
    await closeAccount(context, from.id);
    await endAddedAccess(context, from.id);
    if (from.active) emit(personDeactivated, { personId: from.id });
    const id = newId();
    await tx
      .insertInto("person_merges")
      .values({
        id,
        from_id: from.id,
        from_name: from.name,
        into_id: into.id,
        state: "running",
        slices_done: 0,
        slices_total: 0,
        shares: [],
        chosen: Object.fromEntries(
          input.choices.map(
            ({ activityId, accountId }) => [activityId, accountId === from.id ? "from" : "into"] as const,
          ),
        ),
        asked_by: adminId,
        asked_at: now,
        ended_at: null,
      })
      .execute();
    const reader = { name: into.name, schoolName: (await findSchool(tx))?.name ?? "" };
    const { subject, text: body } = mergeNoticeMail(reader, into.email);
    await postMail(context, { personId: into.id, key: `merge notice ${id}`, kind: "message", subject, body });
    await enqueue(mergePeopleType, { mergeId: id, sweep: false });
    return mergeOfRow(tx, await mergeById(tx, id), into);
  },
});
