import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { dayField } from "#slices/courses/api.ts";
import { peopleByIds, personById, schoolDay } from "#slices/identity/api.ts";
import { linkByAdmin, linkRefusals } from "#slices/observers/api.ts";
import { withEffects } from "../choices/change.ts";
import { guardianMail, mailPeople, minorMail } from "../mails.ts";
import { managesPrivacy } from "../policy.ts";
import { guardiansMax, personIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { endMinority } from "./come-of-age.ts";
import { forgetMinor, guardianIdsOf, isMinor } from "./guardians.ts";

/** Guardians also become observers. The age of majority differs by country, so the school names a day, not a birthday. */
export const setGuardians = operation({
  name: "consent.setGuardians",
  summary: "Marks a student as a minor until a given day, and names the guardians who decide for them.",
  kind: "command",
  input: z.strictObject({
    personId: personIdField,
    adultOn: dayField("The day from which they decide for themselves, or null for an adult").nullable(),
    guardianIds: z
      .array(personIdField)
      .max(guardiansMax)
      .default([])
      .meta({ description: "All guardians. Any others are removed, but stay observers." }),
  }),
  output: z.object({}),
  policy: managesPrivacy,
  refusals: linkRefusals,
  async handle(context) {
    const { input, actor, tx, now } = context;
    const { personId, adultOn } = input;
    const guardianIds = [...new Set(input.guardianIds)];
    const student = await personById(tx, personId);
    if (student?.mergedIntoId !== null) throw refusalOfDecision(denyNotFound("person"));
    if (adultOn === null) {
      if (guardianIds.length > 0) throw invalidField("adultOn", "Only minors have guardians. Enter a day.");
      await endMinority(context, personId);
      return {};
    }
    if (adultOn <= (await schoolDay(tx, now))) throw invalidField("adultOn", "Enter a day in the future.");
    const known = await guardianIdsOf(tx, personId);
    const added = guardianIds.filter((id) => !known.includes(id));
    const people = await peopleByIds(tx, added);
    for (const id of added) {
      if (people.get(id)?.active !== true)
        throw invalidField("guardianIds", "Each guardian needs an active account.");
      if (id === personId || (await isMinor(tx, id)))
        throw invalidField("guardianIds", "A minor can't be a guardian.");
    }

    if (added.length > 0 || !(await isMinor(tx, personId))) await mailPeople(context, [personId], minorMail);
    await withEffects(context, personId, async () => {
      await forgetMinor(tx, personId);
      await tx.insertInto("minors").values({ person_id: personId, adult_on: adultOn }).execute();
      for (const guardian_id of guardianIds)
        await tx.insertInto("guardians").values({ student_id: personId, guardian_id }).execute();
    });
    for (const observerId of added)
      await linkByAdmin(context, { observerId, studentId: personId, by: changedBy(actor) });
    await mailPeople(context, added, guardianMail(student.name));
    return {};
  },
});
