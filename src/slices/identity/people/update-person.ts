import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { demandSignInForAdmins, renewLinksOfNewAdmin } from "../access-tokens/admins-by-token.ts";
import { personUpdated } from "../events.ts";
import {
  emailField,
  idField,
  nameField,
  PersonDetails,
  preferredNameField,
  rolesField,
  studentNumberField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { askAddress, changeEmail, forgetEmailChange, requireFreeAddress } from "./email-changes.ts";
import { foldEmail } from "./names.ts";
import { findPerson, requireAnotherAdmin, requireNotMerged, setRoles, updatePersonRow } from "./people.ts";
import { personDetails } from "./person-details.ts";
import { requireFreeNumber } from "./student-numbers.ts";

/**
 * Changes the given fields. If the school sends email, people who can already sign in keep the old address until they
 * confirm the new one. Otherwise a typo would lock them out and let a stranger in.
 */
export const updatePerson = operation({
  name: "identity.updatePerson",
  summary:
    "Changes a person's names, student ID, email address or roles. If the school sends email, the person must confirm a new address.",
  kind: "command",
  input: z.strictObject({
    personId: idField,
    version: z.int().meta({ description: "The version that `getPerson` returned." }),
    name: nameField
      .optional()
      .meta({ description: "The name in the school's records, such as `Bello, Aisha`." }),
    preferredName: preferredNameField.optional(),
    studentNumber: studentNumberField.optional(),
    email: emailField.optional().meta({
      description: "Send the current address to cancel a change that isn't confirmed yet.",
    }),
    roles: rolesField.optional(),
  }),
  output: PersonDetails,
  policy: hasRole("admin"),
  refusals: {
    stale_version: "conflict",
    email_taken: "conflict",
    last_admin: "failed_precondition",
    person_merged: "failed_precondition",
  },
  async prepare({ services }) {
    return { sendsMail: services.mailer.kind === "smtp" };
  },
  async handle(context) {
    const { input, tx, now, actor, facts, emit } = context;
    const { personId } = input;
    const row = await tx.selectFrom("people").selectAll().where("id", "=", personId).executeTakeFirst();
    const person = await findPerson(tx, personId);
    if (row === undefined || person === null) throw refusalOfDecision(denyNotFound("person"));
    requireNotMerged(person);
    if (row.version !== input.version)
      throw new Refusal(
        "stale_version",
        "Someone else changed this person in the meantime. Reload to see the changes.",
        {
          kind: "conflict",
        },
      );

    if (input.email !== undefined || input.roles !== undefined)
      demandSignInForAdmins(actor, [...person.roles, ...(input.roles ?? [])]);

    await requireFreeNumber(tx, input.studentNumber, personId);
    await updatePersonRow(tx, personId, {
      sortName: input.name,
      preferredName: input.preferredName,
      student_number: input.studentNumber === "" ? null : input.studentNumber,
    });
    if (input.roles !== undefined) {
      if (!input.roles.includes("admin")) await requireAnotherAdmin(tx, person);
      else if (!person.roles.includes("admin")) await renewLinksOfNewAdmin(context, person, facts.sendsMail);
      await setRoles(tx, personId, input.roles);
    }
    if (input.email !== undefined) {
      const email = foldEmail(input.email);
      if (email === row.email) await forgetEmailChange(tx, personId);
      else if (facts.sendsMail && person.hasJoined) {
        await requireFreeAddress(tx, personId, email);
        await askAddress(context, { personId, email, askedBy: personOf(actor).personId });
      } else {
        await forgetEmailChange(tx, personId);
        await changeEmail(context, row, email, [actor]);
      }
    }
    emit(personUpdated, { personId });
    return personDetails(tx, personId, now);
  },
});
