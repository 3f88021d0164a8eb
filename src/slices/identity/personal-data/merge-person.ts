/**
 * Merges the parts of two accounts in identity itself. Sessions that view as the old one stop, and earlier merges lead
 * to the kept one.
 */
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import { forgetEmailChange } from "../people/email-changes.ts";
import { isAdmin } from "../people/people.ts";
import type { IdentityTables } from "../tables.ts";
import { closeLinks } from "./close-account.ts";

/** One step is enough: few sessions view as someone, and few accounts were merged before. */
export async function mergeInIdentity(
  { tx }: Step<IdentityTables>,
  { from, into }: AccountMerge,
): Promise<boolean> {
  await tx
    .updateTable("sessions")
    .set({ view_person_id: null, view_course_id: null, view_until: null })
    .where("view_person_id", "=", from)
    .execute();
  await tx.updateTable("people").set({ merged_into: into }).where("merged_into", "=", from).execute();
  if ((await isAdmin(tx, from)) && !(await isAdmin(tx, into))) {
    // Close the kept account's links in the same transaction that makes it an admin's, so that no link created in between opens
    // an admin's account.
    await closeLinks(tx, into);
    await forgetEmailChange(tx, into);
    await tx
      .updateTable("person_roles")
      .set({ person_id: into })
      .where("person_id", "=", from)
      .where("role", "=", "admin")
      .execute();
  }
  // Previews of an erasure are now wrong.
  await tx.deleteFrom("person_erasures").where("person_id", "in", [from, into]).execute();
  return false;
}
