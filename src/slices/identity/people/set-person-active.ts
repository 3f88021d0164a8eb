import { z } from "zod";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { personActivated, personDeactivated } from "../events.ts";
import { closeAccount } from "../personal-data/close-account.ts";
import { isBeingErased } from "../personal-data/erasures.ts";
import { beingErased } from "../personal-data/preview-erasure.ts";
import { idField, Person } from "../schema.ts";
import { operation } from "../tables.ts";
import { findPerson, requireAnotherAdmin, requireNotMerged } from "./people.ts";

/**
 * Deactivates an account or activates it again. Deactivating ends its sessions, access tokens and invitations. The
 * person's work is kept.
 */
export const setPersonActive = operation({
  name: "identity.setPersonActive",
  summary: "Deactivates or reactivates a person's account.",
  kind: "command",
  input: z.strictObject({ personId: idField, active: z.boolean() }),
  output: Person,
  policy: hasRole("admin"),
  refusals: {
    last_admin: "failed_precondition",
    being_erased: "failed_precondition",
    person_merged: "failed_precondition",
  },
  async handle(context) {
    const { input, tx, emit, actor } = context;
    const { personId, active } = input;
    const person = await findPerson(tx, personId);
    if (person === null) throw refusalOfDecision(denyNotFound("person"));
    demandSignInForAdmins(actor, person.roles);
    requireNotMerged(person);
    if (person.active === active) return person;
    if (active && (await isBeingErased(tx, personId))) throw beingErased();
    await tx
      .updateTable("people")
      .set((each) => ({ active, version: each("version", "+", 1) }))
      .where("id", "=", personId)
      .execute();
    if (active) {
      emit(personActivated, { personId });
      return { ...person, active };
    }
    await requireAnotherAdmin(tx, person);
    await closeAccount(context, personId);
    emit(personDeactivated, { personId });
    return { ...person, active };
  },
});
